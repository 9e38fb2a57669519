"""Who is at a task: somebody it is given to, the holder of a link, or the office with a paper."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.assignments.links import link_holder
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import Actor, Policy, actor_of, require
from office.kit.rights.groups import OFFICE
from office.tasks import permissions, store
from office.tasks.doing.links import LINKS
from office.tasks.doing.personal_links import body_served
from office.tasks.doing.roles import Hold, hold_of
from office.tasks.store import OWN, PATH, WORK
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

ENTER = Policy(all=OFFICE, meeting_column="session")  # what came on paper; and the links


class Doer(Struct, frozen=True, kw_only=True):
    """One visitor's way in to one task, and where its pages are."""

    ask: PageRequest
    by: ActingUser
    hold: Hold
    home: str  # the task's page
    link: Any = None
    on_paper: bool = False

    @property
    def by_pin(self) -> bool:
        return self.home.startswith(OWN)

    @property
    def layout(self) -> str:
        if self.link:
            return "assignments/outside.html"
        return "members/base.html" if self.by_pin else "office/base.html"

    @property
    def report(self) -> str:
        return f"{self.home}/report" if self.on_paper else self.home

    def address(self, path: str, **query: object) -> str:
        """A paper stays its body's even if the task changes hands while it is typed."""
        whose = {"body": self.hold.body.body} if self.on_paper else {}
        return f"{path}?{urlencode(whose | query)}".removesuffix("?")

    def show(self, template: str, **values: object) -> Response:
        values |= {"who": self, "hold": self.hold, "task": self.hold.task, "today": self.ask.today}
        return render(self.ask, f"doing/{template}", layout=self.layout, **values)


def doer(request: PageRequest, connection: Connection) -> Doer:
    """Return who asks; somebody else's task looks like none."""
    if "key" in request.path:
        return _by_link(request, connection)
    task = store.read(connection, parse_id(request.path["id"]))
    if request.user.path.startswith(PATH):
        return _on_paper(request, connection, require(actor_of(request), ENTER, task))
    return _signed_in(request, connection, task)


def own_actor(request: PageRequest) -> Actor:
    """Return the user with their posts, also after a PIN. Use it only for the work they owe."""
    return replace(actor_of(request), posts=request.user.own_posts())


def _signed_in(request: PageRequest, connection: Connection, task: RowMapping) -> Doer:
    by_pin = request.user.path.startswith(OWN)
    actor = own_actor(request) if by_pin else actor_of(request)
    leads, units = (
        partial(permissions.leads, connection, actor),
        {post.unit for post in actor.posts},
    )
    if hold := hold_of(connection, task, leads, lambda helper: helper["unit"] in units):
        home = f"{OWN if by_pin else WORK}/{task['id']}"
        return Doer(ask=request, by=request.acting_user, hold=hold, home=home)
    raise NotFound


def _on_paper(request: PageRequest, connection: Connection, task: RowMapping) -> Doer:
    name = request.query.get("body") or task["body"]
    if name == task["body"] and permissions.leads(connection, actor_of(request), task):
        return _signed_in(
            request, connection, task
        )  # as a paper, they could accept their own report
    if hold := _hold_by_name(connection, task, name):
        return Doer(
            ask=request,
            by=request.acting_user,
            hold=hold,
            home=f"{PATH}/{task['id']}",
            on_paper=True,
        )
    raise NotFound


def _hold_by_name(connection: Connection, task: RowMapping, name: str) -> Hold | None:
    return hold_of(connection, task, *[lambda row: row["body"] == name] * 2)


def _by_link(request: PageRequest, connection: Connection) -> Doer:
    link = LINKS.authenticate(request, connection)
    task = connection.execute(select(tasks).filter_by(id=link.task)).mappings().first()
    hold = task and _hold_by_name(connection, task, link.body)
    has_left = link.person and (
        body_served(connection, link.task, link.person, request.now) != link.body
    )
    if has_left or not isinstance(hold, Hold):
        raise UserError("assignments.link_closed")
    acting_user = link_holder(request, link)
    return Doer(
        ask=request,
        by=acting_user,
        hold=hold,
        home=f"{LINKS.keys.path}/{request.path['key']}",
        link=link,
    )
