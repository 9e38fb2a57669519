"""Who is at a task: somebody it is given to, the holder of a link, or the office with a paper."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from msgspec import Struct
from sqlalchemy import select

from hub.auth.audit import By
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.rendering import show
from office.kit.rights import Policy, actor_of, may, require
from office.kit.written import id_in
from office.petitions.rights import OFFICE
from office.tasks import records
from office.tasks.doing import links
from office.tasks.doing.holding import Hold, hold_of
from office.tasks.records import PATH, WORK
from office.tasks.rights import LEAD
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

ENTER = Policy(all=OFFICE)  # what came on paper; and the links


class Doer(Struct, frozen=True, kw_only=True):
    """One visitor's way in to one task, and where its pages are."""

    ask: Ask
    by: By
    hold: Hold
    home: str  # the task's page
    link: Any = None
    on_paper: bool = False

    @property
    def report(self) -> str:
        return f"{self.home}/report" if self.on_paper else self.home

    def address(self, path: str, **query: object) -> str:
        """A paper stays its body's even if the task changes hands while it is typed."""
        whose = {"body": self.hold.body.body} if self.on_paper else {}
        return f"{path}?{urlencode(whose | query)}".removesuffix("?")

    def show(self, template: str, status: int, **values: object) -> Response:
        layout = "answering/outside.html" if self.link else "office/base.html"
        values |= {"who": self, "hold": self.hold, "task": self.hold.task, "today": self.ask.today}
        return show(self.ask, f"doing/{template}", status, layout=layout, **values)


def doer(ask: Ask, connection: Connection) -> Doer:
    """Return who asks; somebody else's task looks like none."""
    if "key" in ask.path:
        return _by_link(ask, connection)
    task = records.read(connection, id_in(ask.path["id"]))
    if ask.here.path.startswith(PATH):
        return _on_paper(ask, connection, require(actor_of(ask), ENTER, task))
    return _signed_in(ask, connection, task)


def _signed_in(ask: Ask, connection: Connection, task: RowMapping) -> Doer:
    leads, units = partial(may, actor_of(ask), LEAD), {one.unit for one in ask.here.posts()}
    if hold := hold_of(connection, task, leads, lambda helper: helper["unit"] in units):
        return Doer(ask=ask, by=ask.by, hold=hold, home=f"{WORK}/{task['id']}")
    raise Refused("doors.no_page")


def _on_paper(ask: Ask, connection: Connection, task: RowMapping) -> Doer:
    name = ask.query.get("body") or task["body"]
    if name == task["body"] and may(actor_of(ask), LEAD, task):
        return _signed_in(ask, connection, task)  # as a paper, they could accept their own report
    if hold := _hold_by_name(connection, task, name):
        return Doer(ask=ask, by=ask.by, hold=hold, home=f"{PATH}/{task['id']}", on_paper=True)
    raise Refused("doors.no_page")


def _hold_by_name(connection: Connection, task: RowMapping, name: str) -> Hold | None:
    return hold_of(connection, task, *[lambda row: row["body"] == name] * 2)


def _by_link(ask: Ask, connection: Connection) -> Doer:
    link = links.opened_by(connection, ask.path["key"], ask.now)
    task = connection.execute(select(tasks).filter_by(id=link.task)).mappings().first()
    hold = task and _hold_by_name(connection, task, link.body)
    if not isinstance(hold, Hold):
        raise Refused("answering.link_closed")
    by = By(f"{link.address or link.body} (#{link.id})", ask.here.address)
    return Doer(ask=ask, by=by, hold=hold, home=f"{links.KEYS.path}/{ask.path['key']}", link=link)
