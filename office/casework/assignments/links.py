"""Links on which a body without an account answers, and the log of their use.

A key is the secret in the link's URL; a link may have several. A key lasts while the link's work is
open, and at least `VALID_DAYS`.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress
from enum import StrEnum, auto
from functools import partial
from typing import Any, Protocol

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Column, ColumnElement, Connection, Row, Table, select, true
from starlette.responses import HTMLResponse, Response

from db.engine import write
from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.web.access import ANYBODY
from hub.web.requests import PageRequest
from office.casework.assignments.tables import events
from office.council.units.addresses import address_of
from office.kit.changes import Change
from office.kit.database.records import Record
from office.kit.link_keys import LinkKeys
from office.kit.notices.failures import FAILED, clear_failures
from office.kit.slice import Handler, Page
from office.kit.zalo.views import link_consent

MAX_LINKS = 20  # for one subject and body


class Action(StrEnum):
    GRANTED = auto()
    OPENED = auto()
    DOWNLOADED = auto()
    ANSWERED = auto()
    SUBMITTED = auto()  # any other form, such as a draft or a question
    UNDONE = auto()
    REFUSED = auto()
    REVOKED = auto()
    EXTENSION_ASKED = auto()
    INVALID = auto()  # a form came back to be corrected
    CLOSED = auto()  # used after it expired or was revoked
    HANDED_OVER = auto()  # its `actor` answers for a copied link from now on
    MOVED_ON = auto()  # revoked because the work left the body


class LinkFields(Protocol):
    @property
    def id(self) -> int: ...

    @property
    def body(self) -> str: ...

    @property
    def address(self) -> str: ...


class BodyLink(Record, frozen=True):
    id: int
    body: str
    address: str  # empty if a clerk has copied the link


class Links(Struct, frozen=True, kw_only=True):
    """One kind's table of links, with the columns `id`, `body`, `address` and `revoked_at`."""

    kind: str  # stored in the log
    subject: Column[int]  # the column that says what a link opens
    keys: LinkKeys
    # Takes the time. Matches the links whose work is open, and whose keys therefore do not age.
    has_work: Callable[[int], ColumnElement[bool]]
    valid: ColumnElement[bool] = true()  # what else must hold for a link to open
    # The same, but without it a link still takes a form that its holder was typing.
    has_part: ColumnElement[bool] = true()
    # Takes a link and the time. Returns whether its holder has lost the right to it.
    has_left: Callable[[Connection, Any, int], bool] = lambda *_: False
    gets_news: ColumnElement[bool] = true()  # the links to which the body's news is mailed
    in_change_log: bool = False

    @property
    def table(self) -> Table:
        return self.subject.table

    def held_by(self, subject: int, body: str) -> ColumnElement[bool]:
        return (self.subject == subject) & (self.table.c.body == body)

    def active(self, connection: Connection, *conditions: ColumnElement[bool]) -> list[Row[Any]]:
        """Return the links that are valid and not revoked, oldest first. Not all are `open_now`.

        The rows are raw, because each kind has its own columns and converts them itself.
        """
        query = select(self.table).filter_by(revoked_at=None).where(self.valid, *conditions)
        return list(connection.execute(query.order_by(self.table.c.id)))

    def list_active(
        self, connection: Connection, *conditions: ColumnElement[bool]
    ) -> list[BodyLink]:
        return [BodyLink.from_row(row) for row in self.active(connection, *conditions)]

    def open_now(
        self,
        connection: Connection,
        now: int,
        *conditions: ColumnElement[bool],
        key: str | None = None,
    ) -> list[Row[Any]]:
        """Return the links that a key opens now, or without `key` those that any of theirs does.

        This decides both who is let in and what a page calls open. A key's link is returned even
        without `has_part`, so that the kind's pages can take its holder's last words.
        """
        is_fresh, has_key = (self.keys.opens(self.table, key, at) for at in (now, 0))
        has_part = self.has_part if key is None else true()
        links = self.active(
            connection, has_key, is_fresh | self.has_work(now), has_part, *conditions
        )
        return [link for link in links if not self.has_left(connection, link, now)]

    def authenticate(self, request: PageRequest, connection: Connection) -> Row[Any]:
        """Return the link of the URL's key. Wrong, expired and revoked keys look alike."""
        if links := self.open_now(connection, request.now, key=request.path["key"]):
            return links[0]
        raise UserError("assignments.link_closed")

    def grant(self, tx: Change, subject: int, body: str, address: str) -> int:
        """Return the body's link for an address, or a new one. A copied link has no address."""
        link = self._existing(tx.connection, subject, body, address)
        if link is None:
            values = {self.subject.name: subject, "body": body, "address": address}
            if self.in_change_log:
                link = int(tx.insert(self.table, **values))
            else:
                link = self._insert(tx.connection, values)
        self.log(tx.connection, link, Action.GRANTED, tx.now, tx.by.actor)
        self._clear_failures(tx.connection, subject, body)
        return link

    def for_mail(
        self, connection: Connection, subject: int, body: str, now: int, *, has_accounts: bool
    ) -> list[BodyLink]:
        """Return the links to which a body's news about a subject is mailed.

        A body without accounts first gets a link at its stored address. That does not apply to
        links in the change log, or to one that a clerk has revoked: only `grant` makes those.
        """
        address = "" if has_accounts or self.in_change_log else address_of(connection, body)
        if address:
            self.ensure(connection, subject, body, address, now)
        mailed = self.gets_news & (self.table.c.address != "")
        return self.list_active(connection, self.held_by(subject, body), mailed)

    def ensure(
        self, connection: Connection, subject: int, body: str, address: str, now: int, **more: str
    ) -> None:
        """Give an address a link, unless it has one or a clerk has revoked its last one."""
        if self._was_revoked(connection, subject, body, address):
            return
        with suppress(UserError):  # it has enough links
            if self._existing(connection, subject, body, address) is None:
                values = {self.subject.name: subject, "body": body, "address": address} | more
                self.log(connection, self._insert(connection, values), Action.GRANTED, now)
                if not more:  # the body has a new address
                    self._clear_failures(connection, subject, body)

    def revoke(self, tx: Change, link: int) -> None:
        if self.in_change_log:
            tx.update(self.table, link, revoked_at=tx.now)
        else:
            tx.connection.execute(self.table.update().filter_by(id=link).values(revoked_at=tx.now))
        self.log(tx.connection, link, Action.REVOKED, tx.now, tx.by.actor)

    def revoke_all(self, connection: Connection, condition: ColumnElement[bool], now: int) -> None:
        """Revoke links whose work has moved on. Not for links in the change log."""
        update = self.table.update().filter_by(revoked_at=None).where(condition)
        update = update.values(revoked_at=now)
        for link in connection.scalars(update.returning(self.table.c.id)).all():
            self.log(connection, link, Action.MOVED_ON, now)

    def log(
        self, connection: Connection, link: int, action: Action, now: int, actor: str = ""
    ) -> None:
        """Record an event. Repeats are counted, so that a link's holder cannot fill the disk."""
        event = {"kind": self.kind, "link": link, "action": action, "actor": actor}
        repeat = events.update().filter_by(**event).where(events.c.at.between(now - MINUTE, now))
        if not connection.execute(repeat.values(times=events.c.times + 1)).rowcount:
            connection.execute(events.insert().values(**event, at=now, times=1))

    def logged(self, pages: Iterable[Page]) -> list[Page]:
        """Return pages below `{key}` that log each request. Their handlers must `authenticate`."""
        return [
            replace(
                page,
                get=partial(self._serve, page.get) if page.get else None,
                post=partial(self._serve, page.post) if page.post else None,
            )
            for page in pages
        ]

    def zalo_page(self) -> Page:
        def handler(request: PageRequest) -> Response:
            link = self.authenticate(request, request.db)
            return link_consent(request, link.address)

        page = Page(f"{self.keys.path}/{{key}}/zalo", ANYBODY, handler, handler, doors=())
        return self.logged([page])[0]

    def _serve(self, handler: Handler, request: PageRequest) -> Response:
        """Answer a request on a link, and log what came of it, even if it is refused."""
        has_key = self.keys.opens(self.table, request.path["key"], 0)  # even an expired one
        link = request.db.scalar(select(self.table.c.id).where(has_key))
        if link is None:
            raise UserError("assignments.link_closed")
        action = Action.REFUSED
        try:
            response = handler(request)
            action = _action_of(request, response)
            return response
        except UserError as error:
            if error.reason == "assignments.link_closed":
                action = Action.CLOSED
            raise
        finally:
            with write(request.site.office) as connection:
                self.log(connection, link, action, request.now)

    def _clear_failures(self, connection: Connection, subject: int, body: str) -> None:
        """Forget the failed mails to a body about a subject, because it is given a link again."""
        theirs = select(self.table.c.id).where(self.held_by(subject, body))
        clear_failures(connection, self.table.name, FAILED.link.in_(theirs))

    def _was_revoked(self, connection: Connection, subject: int, body: str, address: str) -> bool:
        links = (
            select(self.table.c.id).filter_by(address=address).where(self.held_by(subject, body))
        )
        query = select(events.c.id).filter_by(kind=self.kind, action=Action.REVOKED)
        return connection.scalar(query.where(events.c.link.in_(links)).limit(1)) is not None

    def _existing(
        self, connection: Connection, subject: int, body: str, address: str
    ) -> int | None:
        """Return the id of the body's active link for an address, or None if it has none.

        Refuse if it has none and already holds `MAX_LINKS` others.
        """
        links = self.list_active(connection, self.held_by(subject, body))
        existing = next((link.id for link in links if link.address == address), None)
        if existing is None and len(links) >= MAX_LINKS:
            raise UserError("assignments.many_links", limit=MAX_LINKS)
        return existing

    def _insert(self, connection: Connection, values: dict[str, Any]) -> int:
        insert = self.table.insert().values(values).returning(self.table.c.id)
        return int(connection.execute(insert).scalar_one())


def link_holder(request: PageRequest, link: LinkFields) -> ActingUser:
    return ActingUser(holder_name(link), request.user.address)


def holder_name(link: LinkFields) -> str:
    return f"{link.address or link.body} (#{link.id})"


def _action_of(request: PageRequest, response: Response) -> Action:
    """Return what a request on a link did, judging by its form and the response."""
    if response.status_code >= 400:
        return Action.INVALID if request.form else Action.REFUSED
    if not request.form or "check" in request.form:
        is_page = isinstance(response, HTMLResponse) or "location" in response.headers
        return Action.OPENED if is_page else Action.DOWNLOADED
    if "undo" in request.form:
        return Action.UNDONE
    if request.user.path.endswith("/extension"):
        return Action.EXTENSION_ASKED
    return Action.ANSWERED if request.form.get("act") in ("send", "proof") else Action.SUBMITTED
