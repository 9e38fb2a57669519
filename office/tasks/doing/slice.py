"""Registers the pages on which work is reported: signed in, on a link, or through the office."""

from functools import partial

from hub.auth.service import Door
from hub.web.access import ANYBODY, SEAT_DOOR, STAFF_DOOR, Allowed
from office.assignments.kinds import AssignmentKind
from office.assignments.lists import count_owed, filtered
from office.assignments.refusals import keeping_text
from office.kit.live.sockets import changes_page
from office.kit.notices.failures import MAIL_KINDS
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.tasks.doing import deliveries, extension, link_views, lists, own_views, views
from office.tasks.doing.access import ENTER
from office.tasks.doing.failed_mail import FAILED_MAIL
from office.tasks.doing.links import LINKS
from office.tasks.doing.mail import MAIL_AGAIN, OUTBOX, REQUESTS
from office.tasks.doing.pages import WITH_PIN, work_pages
from office.tasks.doing.personal_links import mail_with_link
from office.tasks.permissions import LEAD, READ
from office.tasks.reminders.reminders import REMINDERS
from office.tasks.store import OWN, PATH, WORK
from office.tasks.tables import tasks

TASK = f"{PATH}/{{id}}"
LINKED = f"{LINKS.keys.path}/{{key}}"


def _task_pages(home: str, path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    """Return the pages of one task for one way in. The report is written at `path`."""
    return [
        Page(path, allowed, views.page, views.save, file=True, doors=doors),
        Page(f"{path}/files/{{file}}", allowed, views.file, doors=doors),
        Page(f"{path}/undo", allowed, post=views.undo, doors=doors),
        Page(f"{home}/extension", allowed, extension.page, extension.page, file=True, doors=doors),
    ]


SLICE = Slice(
    pages=keeping_text(
        [
            Page(WORK, LEAD.allowed, partial(filtered, lists.WORKLIST)),
            changes_page(f"{WORK}/changes", LEAD.allowed, tables=tasks.name),
            *_task_pages(f"{WORK}/{{id}}", f"{WORK}/{{id}}", LEAD.allowed, STAFF_DOOR),
            Page(OWN, WITH_PIN, own_views.index, doors=SEAT_DOOR),
            *_task_pages(f"{OWN}/{{id}}", f"{OWN}/{{id}}", WITH_PIN, SEAT_DOOR),
            *work_pages("/paper", views.asking_paper),
            LINKS.zalo_page(),
            *LINKS.logged([Page(f"{LINKED}/paper", ANYBODY, views.asking_paper, doors=())]),
            *LINKS.logged(_task_pages(LINKED, LINKED, ANYBODY, ())),
            *_task_pages(TASK, f"{TASK}/report", ENTER.allowed, STAFF_DOOR),
            Page(f"{TASK}/files/{{file}}", READ.allowed, views.sent_file),
            Page(f"{TASK}/link", ENTER.allowed, link_views.page, link_views.act),
        ]
    ),
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "doing.title",
            WORK,
            partial(count_owed, lists.WORKLIST),
            tab="doing.tab",
            parent="/office/assignments",
        )
    ],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[OUTBOX.job, MAIL_AGAIN],
    changed=deliveries.on_change,
    mail_with_link=mail_with_link,
    search=[OwnSearch("doing.title", lists.find, {})],
    assignment=AssignmentKind(lists.WORKLIST, REMINDERS, REQUESTS, link_views.HELPING),
    manual="doing-tasks",
)
