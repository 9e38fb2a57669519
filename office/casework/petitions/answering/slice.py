"""Registers the pages on which bodies answer: signed in, on a link, or through the office."""

from functools import partial

from hub.auth.service import Door
from hub.web.access import ANYBODY, STAFF_DOOR, Allowed
from office.casework.assignments.kinds import ASSIGNMENT_KIND, AssignmentKind
from office.casework.assignments.lists import count_owed
from office.casework.assignments.refusals import keeping_text
from office.casework.petitions import store
from office.casework.petitions.answering import lists, views
from office.casework.petitions.answering.failed_mail import FAILED_MAIL
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.mail import MAIL_AGAIN, OUTBOX, REQUESTS
from office.casework.petitions.answering.notifications import PATH
from office.casework.petitions.answering.reminders import REMINDERS
from office.casework.petitions.permissions import ANSWER, KEEP
from office.kit.notices.failures import MAIL_KINDS
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice

PAPER = f"{store.PATH}/{{id}}/answer"


def _petition_pages(path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(path, allowed, views.page, views.save, file=True, doors=doors),
        Page(f"{path}/decline", allowed, views.decline, views.decline, doors=doors),
        Page(f"{path}/files/{{file}}", allowed, views.download_file, doors=doors),
        Page(f"{path}/enclosures/{{file}}", allowed, views.download_enclosure, doors=doors),
        Page(f"{path}/letter", allowed, views.download_letter, doors=doors),
    ]


def _body_pages(path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(path, allowed, lists.list_page, views.undo, doors=doors),
        Page(f"{path}/xlsx", allowed, lists.download_workbook, doors=doors),
        *_petition_pages(f"{path}/{{id}}", allowed, doors),
    ]


SLICE = Slice(
    pages=keeping_text(
        [
            *_body_pages(PATH, ANSWER.allowed, STAFF_DOOR),
            LINKS.zalo_page(),
            *LINKS.logged(_body_pages(f"{LINKS.keys.path}/{{key}}", ANYBODY, ())),
            *_petition_pages(PAPER, KEEP.allowed, STAFF_DOOR),
            Page(f"{PAPER}/undo", KEEP.allowed, post=views.undo),
        ]
    ),
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "answering.title",
            PATH,
            partial(count_owed, lists.WORKLIST),
            tab="answering.tab",
            parent="/office/assignments",
        )
    ],
    jobs=[OUTBOX.job, MAIL_AGAIN],
    search=[ListSearch("answering.title", lists.hits)],
    hooks=[
        ASSIGNMENT_KIND.implement(AssignmentKind(lists.WORKLIST, REMINDERS, REQUESTS)),
        MAIL_KINDS.implement(lambda: [FAILED_MAIL]),
    ],
    manual="petition-answers",
)
