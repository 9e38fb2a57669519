"""Registers the table, board and calendar of tasks, each body's record, and the live updates."""

from typing import Any

from msgspec.structs import replace
from sqlalchemy import Row

from hub.catalogue import text
from office.casework.tasks.importing.importer import IMPORTER
from office.casework.tasks.permissions import READ
from office.casework.tasks.rules import Status, days_overdue
from office.casework.tasks.store import PATH
from office.casework.tasks.tables import StoredTask, tasks
from office.casework.tasks.views import board, bodies, calendar, table, todos, unreported
from office.casework.tasks.views.conditions import visible
from office.casework.tasks.views.lists import EXPORTER
from office.kit.hooks import MACRO_VALUES
from office.kit.live.sockets import changes_page
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice

BOARD = f"{PATH}/board"
BY_BODY = f"{BOARD}?show=bodies"


def _hit(row: Row[Any]) -> Hit:
    task = StoredTask.from_row(row)
    withdrawn = text("vi", "tasks.status_withdrawn") if task.status == Status.WITHDRAWN else ""
    about = joined(task.body, task.source_title, task.product, task.quote)
    return Hit(
        joined(withdrawn, task.code, task.title), f"{PATH}/{task.id}", about, day=task.given_on
    )


SLICE = Slice(
    hooks=[MACRO_VALUES.implement({"days_overdue": days_overdue})],
    pages=[
        Page(PATH, READ.allowed, table.every, table.save_view),
        replace(EXPORTER.page, post=table.export),
        *IMPORTER.pages,
        Page(BOARD, READ.allowed, board.board),
        Page(unreported.CALENDAR, READ.allowed, calendar.calendar),
        Page(f"{PATH}/bodies/record", READ.allowed, bodies.record),
        changes_page(f"{PATH}/changes", READ.allowed, tables=tasks.name),
    ],
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "views.title",
            PATH,
            todos.count,
            order=1,
            tab="views.way_table",
            keywords="views.keywords",
        ),
        Entry(Area.FOLLOW_UP, "views.board", BOARD, parent=PATH, tab="views.way_board"),
        Entry(
            Area.FOLLOW_UP,
            "views.calendar",
            unreported.CALENDAR,
            parent=PATH,
            tab="views.way_calendar",
        ),
        Entry(Area.FOLLOW_UP, "views.bodies_title", BY_BODY, action=True, keywords="views.bodies"),
        Entry(Area.FOLLOW_UP, "tasks.importing", f"{PATH}/import", action=True),
    ],
    jobs=[EXPORTER.job, IMPORTER.job],
    search=[TableSearch("views.task", tasks, _hit, visible)],
    today=todos.today,
    manual="tasks",
)
