"""Registers the table, the board, the calendar, the records of bodies, and their socket."""

from typing import Any

from msgspec.structs import replace

from office.kit.live.sockets import changes_page
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.tasks.permissions import READ
from office.tasks.store import PATH
from office.tasks.tables import tasks
from office.tasks.views import board, bodies, calendar, table, todos, unreported
from office.tasks.views.conditions import visible
from office.tasks.views.lists import EXPORTER


def _hit(row: Any) -> Hit:
    text = joined(row.body, row.source_title, row.product, row.quote)
    return Hit(joined(row.code, row.title), f"{PATH}/{row.id}", text, day=row.given_on)


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, table.every, table.save_view),
        replace(EXPORTER.page, post=table.export),
        Page(f"{PATH}/board", READ.allowed, board.board),
        Page(unreported.CALENDAR, READ.allowed, calendar.calendar),
        Page(f"{PATH}/bodies", READ.allowed, bodies.every),
        Page(f"{PATH}/bodies/record", READ.allowed, bodies.record),
        changes_page(f"{PATH}/changes", READ.allowed, tables=tasks.name),
    ],
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "menu.tasks",
            f"{PATH}/board",
            count=todos.count,
            also=PATH,
            order=1,
            tab="views.title",
        ),
        Entry(Area.FOLLOW_UP, "views.bodies", f"{PATH}/bodies", parent="/office/tasks/board"),
    ],
    jobs=[EXPORTER.job],
    search=[TableSearch("views.task", tasks, _hit, visible)],
    today=todos.today,
    manual="tasks",
)
