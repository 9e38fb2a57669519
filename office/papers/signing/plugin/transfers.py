"""Files that are handed to the plug-in. They wait in the live database, where any hub finds them.

The plug-in has no cookies, so each transfer has a key. Only the key's digest is stored.

A transfer is one paper that it may download, sign and upload again.
"""

import secrets
from contextlib import suppress

from msgspec import DecodeError, Struct, msgpack
from sqlalchemy import select

from db.engine import write
from db.uploads import upload
from hub.auth.keys import token_digest
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.papers.signing.operations import SigningStep
from office.papers.signing.stamps import Holder

KIND = "plugin_transfer"
LIFETIME = 15 * MINUTE
MAX_PER_SIGN_IN = 10


class Transfer(Struct, frozen=True, kw_only=True):
    """One step of one paper, for one sign-in."""

    id: str
    person: str
    session: str
    language: str
    task: SigningStep
    holder: Holder
    appended: bytes = b""  # verified signatures that wait for the check of number and date
    refusal: tuple[str, dict[str, str | int]] | None = None  # of the last upload


def create(request: PageRequest, task: SigningStep, holder: Holder) -> str:
    key = secrets.token_urlsafe(32)
    transfer = Transfer(
        id=token_digest(key).hex(),
        person=request.session.person,
        session=request.session.id,
        language=request.user.language,
        task=task,
        holder=holder,
    )
    own = select(upload.c.id).filter_by(kind=KIND, session=transfer.session)
    oldest = own.order_by(upload.c.expires_at.desc()).offset(MAX_PER_SIGN_IN - 1)
    with write(request.site.auth.engine) as connection:
        connection.execute(
            upload.delete().where((upload.c.expires_at < request.now) | upload.c.id.in_(oldest))
        )
        connection.execute(
            upload.insert().values(
                id=transfer.id,
                kind=KIND,
                session=transfer.session,
                name="",
                read=msgpack.encode(transfer),
                expires_at=request.now + LIFETIME,
            )
        )
    return key


def find(request: PageRequest) -> Transfer:
    query = select(upload.c.read).filter_by(id=token_digest(request.path["key"]).hex(), kind=KIND)
    with request.site.auth.engine.connect() as connection:
        stored = connection.scalar(query.where(upload.c.expires_at >= request.now))
    if stored and request.site.auth.settings.signing_plugin:
        with suppress(DecodeError):  # written by a hub of another version
            return msgpack.decode(stored, type=Transfer)
    raise UserError("signing.plugin_expired")


def save(request: PageRequest, transfer: Transfer) -> None:
    """Store the result of an upload, unless an earlier one was accepted."""
    values = {"read": msgpack.encode(transfer), "name": "accepted" if transfer.appended else ""}
    with write(request.site.auth.engine) as connection:
        connection.execute(upload.update().filter_by(id=transfer.id, name="").values(values))


def delete(request: PageRequest, transfer: Transfer) -> None:
    with write(request.site.auth.engine) as connection:
        connection.execute(upload.delete().filter_by(id=transfer.id))
