"""Sign-ins in progress. They are in the database, so they survive a restart or a change of hub."""

from typing import Any

from sqlalchemy import ColumnElement, Row, delete, insert, select

from db.accounts import sso_attempt
from db.engine import write
from hub.auth.keys import new_token, token_digest
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.web.requests import PageRequest

LIFETIME = 10 * MINUTE


def begin(
    request: PageRequest, issuer: str, *, session: str | None = None, subject: str | None = None
) -> str:
    """Return the `state` of a new attempt, which only this browser can continue."""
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


def find(request: PageRequest, issuer: str, *, verified: bool) -> Row[*tuple[Any, ...]]:
    """Return the attempt that the URL names. A `verified` one lacks only the TOTP code."""
    query = select(sso_attempt).where(_named(request)).filter_by(issuer=issuer)
    with request.site.auth.engine.connect() as connection:
        row = connection.execute(query).first()
    if row is None or verified != (row.subject is not None):
        raise UserError("sso.expired")
    return row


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
