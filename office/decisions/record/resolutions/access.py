"""Loads the resolutions that a page is about, after checking the user's rights in the session.

A resolution is `closed` if it rests on a closed sitting.
"""

from collections.abc import Collection

from msgspec import Struct
from sqlalchemy import Connection

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.account import Account, Part
from office.decisions.record.loader import account_for
from office.decisions.record.resolutions.resolution import VotedResolution, resolutions_of
from office.decisions.record.resolutions.store import (
    WRITERS,
    ResolutionWithText,
    lacks_details,
    resolutions_by_item,
)
from office.decisions.record.resolutions.submission import SUBMIT, SubmitArgs
from office.decisions.record.resolutions.sync import follow_soon, is_followed
from office.decisions.record.resolutions.voted_draft import lacks_voted
from office.kit.jobs import enqueue
from office.kit.jobs.queue import active_args
from office.kit.roles import CLOSED_RECORD_READERS
from office.sessions.session.access import SessionContext, get_session


class ResolutionsContext(Struct, frozen=True):
    """A session's resolutions as one user may see them.

    `fallen` were submitted, but no valid vote adopts them any more. `submitting` has the items for
    which a submission is queued.
    """

    held: SessionContext
    account: Account
    resolutions: list[VotedResolution]
    fallen: list[ResolutionWithText]
    submitting: set[str]

    @property
    def may_write(self) -> bool:
        return bool(self.held.roles & WRITERS)

    def requested(self, request: PageRequest) -> VotedResolution:
        return _find_requested(request, self.resolutions)

    def queue_ready(
        self, connection: Connection, request: PageRequest, wanted: Collection[str]
    ) -> None:
        """Queue the submission of those wanted items that are ready. The job checks each again."""
        if not self.may_write:
            raise UserError("doors.not_allowed")
        chosen = [resolution for resolution in self.resolutions if resolution.item in wanted]
        ready = [resolution.item for resolution in chosen if resolution.may_be_submitted]
        if not ready and not any(resolution.locked for resolution in chosen):
            raise UserError("resolutions.none_ready")
        if items := [item for item in ready if item not in self.submitting]:
            args = SubmitArgs(self.held.number, tuple(items), request.acting_user.address)
            enqueue(connection, SUBMIT, args, owner=request.session.person)

    def reload_for_change(self, request: PageRequest, connection: Connection) -> VotedResolution:
        """Load the page's resolution again inside a change, and refuse if it cannot be edited."""
        voted = resolutions_of(connection, self.account, request.today)
        resolution = _find_requested(request, voted)
        if resolution.closed and not self.held.roles & CLOSED_RECORD_READERS:
            raise UserError("resolutions.none_here")
        if resolution.row is None or resolution.behind or not resolution.decided.stands:
            raise UserError("resolutions.not_now")
        return resolution


def _find_requested(request: PageRequest, among: list[VotedResolution]) -> VotedResolution:
    """Return the resolution of the item in the address, or refuse."""
    resolution = next((entry for entry in among if entry.item == request.path["item"]), None)
    if resolution is None:
        raise UserError("resolutions.none_here")
    return resolution


def visit(request: PageRequest) -> ResolutionsContext:
    """Check the user's rights, and load the session's resolutions that they may see.

    If the stored rows lag behind the journal, queue the job now, so that nobody waits for it.
    """
    context = get_session(request)
    account = account_for(request, context.number)
    may_read_closed = context.roles & CLOSED_RECORD_READERS
    if may_read_closed and account.has_closed_part:
        account = account_for(request, context.number, Part.WHOLE)
    submitting = _being_submitted(request.db, context.number)  # before the rows that it locks
    listed, rows = (
        resolutions_of(request.db, account, request.today),
        resolutions_by_item(request.db, context.number),
    )
    if not may_read_closed:
        listed = [resolution for resolution in listed if not resolution.closed]
        rows = {item: row for item, row in rows.items() if not row.closed}
    voted = {resolution.item for resolution in listed} | account.secret
    without_vote = [row for row in rows.values() if row.item not in voted]
    is_behind = any(
        resolution.stage == "reading"
        or resolution.behind
        or lacks_details(resolution.row)
        or lacks_voted(resolution.row)
        for resolution in listed
    )
    is_outdated = is_behind or any(row.basis for row in without_vote)
    needs_job = is_outdated and not is_followed(request.db, context.number)
    if needs_job:
        with write(request.site.office) as connection:
            follow_soon(connection, context.number)
    fallen = [row for row in without_vote if row.paper]
    return ResolutionsContext(context, account, listed, fallen, submitting)


def _being_submitted(connection: Connection, session: int) -> set[str]:
    """Return a session's items that a waiting or running job will submit."""
    asked = (args for args in active_args(connection, SUBMIT) if args.session == session)
    return {item for args in asked for item in args.items}
