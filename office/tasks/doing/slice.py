"""Registers the pages on which work is reported: signed in, on a link, or through the office."""

from hub.auth.doors import Door
from hub.web.pages import ANYBODY, STAFF_DOOR, Allowed
from office.kit.live.listening import changes_page
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.tasks.doing import extension, listing, reaching, report
from office.tasks.doing.demo import add_demo_reports
from office.tasks.doing.links import KEYS
from office.tasks.doing.mailing import MAIL_AGAIN, OUTBOX
from office.tasks.doing.visiting import ENTER
from office.tasks.records import PATH, WORK
from office.tasks.rights import LEAD, READ
from office.tasks.tables import tasks

TASK = f"{PATH}/{{id}}"


def _of_one(home: str, path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(path, allowed, report.page, report.save, file=True, doors=doors),
        Page(f"{path}/files/{{file}}", allowed, report.file, doors=doors),
        Page(f"{path}/undo", allowed, post=report.undo, doors=doors),
        Page(f"{home}/extension", allowed, extension.page, extension.page, file=True, doors=doors),
    ]


SLICE = Slice(
    pages=[
        Page(WORK, LEAD.allowed, listing.every),
        changes_page(f"{WORK}/changes", LEAD.allowed, tables=tasks.name),
        *_of_one(f"{WORK}/{{id}}", f"{WORK}/{{id}}", LEAD.allowed, STAFF_DOOR),
        # The key is checked by every handler.
        *_of_one(f"{KEYS.path}/{{key}}", f"{KEYS.path}/{{key}}", ANYBODY, ()),
        *_of_one(TASK, f"{TASK}/report", ENTER.allowed, STAFF_DOOR),
        Page(f"{TASK}/files/{{file}}", READ.allowed, report.sent_file),
        Page(f"{TASK}/link", ENTER.allowed, reaching.page, reaching.act),
    ],
    entries=[Entry(Area.TASKS, "doing.title", WORK, listing.count, outside=1)],
    jobs=[OUTBOX.job, MAIL_AGAIN],
    search=[OwnSearch("doing.title", listing.find, {})],
    today=listing.today,
    manual="doing-tasks",
    demo=add_demo_reports,
)
