"""The resolutions that a page is about, after the visitor's rights in the session are checked."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Row

from db.engine import write
from hub.errors import UserError
from office.kit.jobs import enqueue
from office.kit.jobs.queue import active_args
from office.kit.roles import CLOSED_RECORD_READERS
from office.record.account import Account, Part
from office.record.loader import account_for
from office.record.resolutions.resolution import Resolution, resolutions_of
from office.record.resolutions.store import WRITERS, lacks_details, rows_in
from office.record.resolutions.submission import SUBMIT, SubmitArgs
from office.record.resolutions.sync import follow_soon, is_followed
from office.record.resolutions.voted_draft import lacks_voted
from office.session.access import SessionContext, get_session

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest


class ResolutionsContext(Struct, frozen=True):
    """`fallen` were submitted, but no vote on them stands any more."""

    held: SessionContext
    account: Account
    resolutions: list[Resolution]
    fallen: list[Row[Any]]
    submitting: set[str]

    @property
    def may_write(self) -> bool:
        return bool(self.held.roles & WRITERS)

    def one(self, request: PageRequest) -> Resolution:
        return picked(request, self.resolutions)

    def queue_ready(
        self, connection: Connection, request: PageRequest, wanted: Collection[str]
    ) -> None:
        """Submit those of some items that are still ready; the job checks each again."""
        if not self.may_write:
            raise UserError("doors.not_allowed")
        chosen = [resolution for resolution in self.resolutions if resolution.item in wanted]
        ready = [resolution.item for resolution in chosen if resolution.may_be_submitted]
        if not ready and not any(resolution.locked for resolution in chosen):
            raise UserError("resolutions.none_ready")
        if items := [item for item in ready if item not in self.submitting]:
            args = SubmitArgs(self.held.number, tuple(items), request.acting_user.address)
            enqueue(connection, SUBMIT, args, owner=request.session.person)

    def anew(self, request: PageRequest, connection: Connection) -> Resolution:
        """Return the page's resolution as a change finds it, if it has a row to change."""
        resolution = picked(request, resolutions_of(connection, self.account))
        if resolution.closed and not self.held.roles & CLOSED_RECORD_READERS:
            raise UserError("resolutions.none_here")
        if resolution.row is None or resolution.behind or not resolution.decided.passed:
            raise UserError("resolutions.not_now")
        return resolution


def picked(request: PageRequest, among: list[Resolution]) -> Resolution:
    resolution = next((entry for entry in among if entry.item == request.path["item"]), None)
    if resolution is None:
        raise UserError("resolutions.none_here")
    return resolution


def visit(request: PageRequest) -> ResolutionsContext:
    """Nobody waits for the job's next look at the journal: a page that is ahead calls it."""
    context = get_session(request)
    account, entitled = account_for(request, context.number), context.roles & CLOSED_RECORD_READERS
    if entitled and account.has_closed_part:
        account = account_for(request, context.number, Part.WHOLE)
    with request.site.office.connect() as connection:
        submitting = _being_submitted(connection, context.number)  # before the rows that it locks
        listed, rows = resolutions_of(connection, account), rows_in(connection, context.number)
        if not entitled:
            listed = [resolution for resolution in listed if not resolution.closed]
            rows = {item: row for item, row in rows.items() if not row.closed}
        voted = {resolution.item for resolution in listed} | account.secret
        left = [row for row in rows.values() if row.item not in voted]
        behind = any(
            resolution.stage == "reading"
            or resolution.behind
            or lacks_details(resolution.row)
            or lacks_voted(resolution.row)
            for resolution in listed
        )
        call = behind or any(row.basis for row in left)
        call = call and not is_followed(connection, context.number)
    if call:
        with write(request.site.office) as connection:
            follow_soon(connection, context.number)
    return ResolutionsContext(
        context, account, listed, [row for row in left if row.paper], submitting
    )


def _being_submitted(connection: Connection, session: int) -> set[str]:
    asked = (args for args in active_args(connection, SUBMIT) if args.session == session)
    return {item for args in asked for item in args.items}
