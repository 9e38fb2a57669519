"""Sign-ins in progress. They are in the database, so they survive a restart or a change of hub."""

from sqlalchemy import ColumnElement, delete, insert, select

from db.accounts import sso_attempt
from db.engine import write
from hub.auth.keys import new_token, token_digest
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_first

LIFETIME = 10 * MINUTE


class Attempt(Record, frozen=True):
    issuer: str
    session: str | None  # the sign-in to whose account the identity is to be linked
    subject: str | None  # set once the provider has verified who it is
    expires_at: int


def begin(
    request: PageRequest, issuer: str, *, session: str | None = None, subject: str | None = None
) -> str:
    """Store a new attempt, which only this browser can continue, and return its `state`."""
    state = new_token()
    row = {
        "state": token_digest(state),
        "device": request.user.visit.device,
        "issuer": issuer,
        "session": session,
        "subject": subject,
        "expires_at": request.now + LIFETIME,
    }
    with write(request.site.auth.engine) as connection:
        connection.execute(delete(sso_attempt).where(sso_attempt.c.expires_at <= request.now))
        connection.execute(insert(sso_attempt).values(row))
    return state


def find(request: PageRequest, issuer: str, *, verified: bool) -> Attempt:
    """Return the attempt that the URL names. A `verified` one lacks only the TOTP code."""
    query = select(sso_attempt).where(_named(request)).filter_by(issuer=issuer)
    with request.site.auth.engine.connect() as connection:
        attempt = fetch_first(connection, Attempt, query)
    if attempt is None or verified != (attempt.subject is not None):
        raise UserError("sso.expired")
    return attempt


def end(request: PageRequest) -> bool:
    """Delete the attempt. Of several requests, only one gets True."""
    with write(request.site.auth.engine) as connection:
        return connection.execute(delete(sso_attempt).where(_named(request))).rowcount == 1


def _named(request: PageRequest) -> ColumnElement[bool]:
    return (
        (sso_attempt.c.state == token_digest(request.query.get("state", "")))
        & (sso_attempt.c.device == request.user.visit.device)
        & (sso_attempt.c.expires_at > request.now)
    )
