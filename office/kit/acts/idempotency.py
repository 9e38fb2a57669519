"""Make form submissions idempotent, even when a repeat reaches another hub.

Each submission is stored under its key, with a row for each batch of its work; most have only one.
"""

from collections.abc import Callable
from typing import cast

from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.web.requests import PageRequest
from office.kit.acts.tables import action_batches
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of

RETENTION = 30 * DAY


def submission_key(request: PageRequest) -> str:
    """Return the idempotency key of a submission.

    It covers all submitted values, so going back and entering another person gives a new key.
    """
    fields = sorted(pair for pair in request.form_lists.items() if pair[0] != "token")
    person = request.session.person if request.user.session else ""  # a link's key is in the path
    return fingerprint_of((person, request.user.path, fields))


def is_resubmission(connection: Connection, request: PageRequest) -> bool:
    query = select(action_batches.c.act).where(action_batches.c.act == submission_key(request))
    return connection.scalar(query.limit(1)) is not None


def run_idempotent[Result](
    request: PageRequest,
    work: Callable[[Change], Result | None],
    acting_user: ActingUser | None = None,
) -> Result | None:
    """Run `work` in a change, or return its stored result if this submission is a repeat.

    The result is stored as JSON. None means that nothing was done, and is not stored.
    A page without a sign-in must pass `acting_user`.
    """
    key = submission_key(request)
    with change(request.site.office, acting_user or request.acting_user, request.now) as tx:
        stored_result = tx.connection.scalar(
            select(action_batches.c.result).where(action_batches.c.act == key)
        )
        if stored_result is not None:
            return cast("Result", stored_result)
        tx.request = request
        result = work(tx)
        if result is not None:
            record_batches(tx.connection, request, [{"change": tx.logged_id, "result": result}])
        return result


def record_batches(
    connection: Connection, request: PageRequest, rows: list[dict[str, object]]
) -> None:
    connection.execute(action_batches.delete().where(action_batches.c.at < request.now - RETENTION))
    numbered = [{"number": number, **row} for number, row in enumerate(rows)]
    connection.execute(
        action_batches.insert().values(act=submission_key(request), at=request.now), numbered
    )
