"""Finds out who is visiting a task's page, and for which body they act.

That is a signed-in person to whom the task is given, the holder of a link, or a clerk who types in
a report that came on paper.
"""

from functools import partial
from urllib.parse import urlencode

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth.audit import ActingUser
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.assignments.links import link_holder
from office.casework.tasks import permissions, store
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.roles import TaskRole, find_role
from office.casework.tasks.doing.tables import TaskLink
from office.casework.tasks.store import OWN, PATH, WORK
from office.casework.tasks.tables import Task
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import Actor, Policy, actor_of, require
from office.kit.rights.groups import OFFICE

ENTER = Policy(all=OFFICE, meeting_column="session")  # what came on paper; and the links


class TaskVisitor(Struct, frozen=True, kw_only=True):
    """One visitor's way in to one task, and where its pages are."""

    request: PageRequest
    by: ActingUser
    role: TaskRole
    home: str  # the task's page
    link: TaskLink | None = None
    on_paper: bool = False

    @property
    def by_pin(self) -> bool:
        """Whether the visitor came through My work, with a card and PIN."""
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
        """Return a path with its query.

        For a paper the query names the body, so that the paper stays that body's even if the task
        changes hands while it is typed.
        """
        whose = {"body": self.role.body.body} if self.on_paper else {}
        return f"{path}?{urlencode(whose | query)}".removesuffix("?")

    def show(self, template: str, **values: object) -> Response:
        values |= {
            "who": self,
            "role": self.role,
            "task": self.role.task,
            "today": self.request.today,
        }
        return render(self.request, f"doing/{template}", layout=self.layout, **values)


def get_visitor(request: PageRequest, connection: Connection) -> TaskVisitor:
    """Return the visitor of the task in the address.

    Somebody else's task is reported as not found.
    """
    if "key" in request.path:
        return _by_link(request, connection)
    task = store.get_task(connection, parse_id(request.path["id"]))
    if request.user.path.startswith(PATH):
        return _on_paper(request, connection, require(actor_of(request), ENTER, task))
    return _signed_in(request, connection, task)


def own_actor(request: PageRequest) -> Actor:
    """Return the user with their posts, also after a PIN. Use it only for the work they owe."""
    return replace(actor_of(request), posts=request.user.own_posts())


def _signed_in(request: PageRequest, connection: Connection, task: Task) -> TaskVisitor:
    """Return a user who works on the task for its lead or a helper, or who did so before."""
    by_pin = request.user.path.startswith(OWN)
    actor = own_actor(request) if by_pin else actor_of(request)
    leads = partial(permissions.leads, connection, actor)
    units = {post.unit for post in actor.posts}
    if role := find_role(connection, task, leads, lambda helper: helper.unit in units):
        home = f"{OWN if by_pin else WORK}/{task.id}"
        return TaskVisitor(request=request, by=request.acting_user, role=role, home=home)
    raise NotFound


def _on_paper(request: PageRequest, connection: Connection, task: Task) -> TaskVisitor:
    """Return a clerk who enters a paper for the body in the query, or else for the lead."""
    name = request.query.get("body") or task.body
    if name == task.body and permissions.leads(connection, actor_of(request), task):
        # If they entered it as a paper, they could accept their own report.
        return _signed_in(request, connection, task)
    if role := _role_of_body(connection, task, name):
        return TaskVisitor(
            request=request,
            by=request.acting_user,
            role=role,
            home=f"{PATH}/{task.id}",
            on_paper=True,
        )
    raise NotFound


def _role_of_body(connection: Connection, task: Task, name: str) -> TaskRole | None:
    return find_role(
        connection, task, lambda led: led.body == name, lambda helper: helper.body == name
    )


def _by_link(request: PageRequest, connection: Connection) -> TaskVisitor:
    """Return the holder of the link in the address, or refuse if the link no longer opens."""
    link = TaskLink.from_row(LINKS.authenticate(request, connection))
    task = store.find_task(connection, link.task)
    role = _role_of_body(connection, task, link.body) if task else None
    if role is None:
        raise UserError("assignments.link_closed")
    acting_user = link_holder(request, link)
    return TaskVisitor(
        request=request,
        by=acting_user,
        role=role,
        home=f"{LINKS.keys.path}/{request.path['key']}",
        link=link,
    )
