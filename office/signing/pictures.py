"""The picture of one's own handwriting, and the clerk's picture of the seal."""

from __future__ import annotations

from base64 import b64encode
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.apart import apart
from office.kit.changes import change
from office.signing.papers import ISSUERS
from office.signing.tables import pictures
from office.signing.viewing import ink_of
from office.signing.visiting import page, signing_of
from office.signing.work import SEAL, picture_key

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        kept = {
            kind: b64encode(signing_of(ask).picture(connection, holder)).decode()
            for kind, holder in _theirs(ask).items()
        }
    return page(ask, "pictures", kept=kept, refusal=refusal)


def save(ask: Ask) -> Response:
    holder = _theirs(ask).get(ask.form.get("kind", ""))
    if holder is None:
        raise Refused("doors.not_allowed")
    try:
        sent = ask.upload.content if ask.upload else b""
        digest = "" if "remove" in ask.form else signing_of(ask).keep(apart(bytes, ink_of, sent))
    except Refused as refusal:
        return front(ask, refusal)
    with change(ask.site.office, ask.by, ask.now) as c:
        if c.connection.scalar(select(pictures.c.file).filter_by(holder=holder)):
            c.delete(pictures, holder)
        if digest:
            c.insert(pictures, holder=holder, file=digest)
    return ask.go(ask.here.path)


def _theirs(ask: Ask) -> dict[str, str]:
    own = {"hand": picture_key(ask.session.person)}
    return own | {"seal": SEAL} if ask.here.roles & ISSUERS else own
