"""The picture of one's own handwriting, and the clerk's picture of the seal."""

from __future__ import annotations

from base64 import b64encode
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import UserError
from office.kit.changes import change
from office.kit.processes import apart
from office.outgoing.series import issuing_units
from office.signing.access import page, signing_of
from office.signing.operations import SEAL, picture_key, seal_key
from office.signing.papers import ISSUERS
from office.signing.preview import ink_of
from office.signing.tables import pictures

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        kept = {
            kind: b64encode(signing_of(request).picture(connection, holder)).decode()
            for kind, holder in _theirs(request).items()
        }
    return page(request, "pictures", kept=kept, refusal=refusal)


def save(request: PageRequest) -> Response:
    holder = _theirs(request).get(request.form.get("kind", ""))
    if holder is None:
        raise UserError("doors.not_allowed")
    try:
        sent = request.upload.content if request.upload else b""
        digest = (
            "" if "remove" in request.form else signing_of(request).keep(apart(bytes, ink_of, sent))
        )
    except UserError as error:
        return index(request, error)
    with change(request.site.office, request.acting_user, request.now) as tx:
        if tx.connection.scalar(select(pictures.c.file).filter_by(holder=holder)):
            tx.delete(pictures, holder)
        if digest:
            tx.insert(pictures, holder=holder, file=digest)
    return request.redirect(request.user.path)


def _theirs(request: PageRequest) -> dict[str, str]:
    own = {"hand": picture_key(request.session.person)}
    if not request.user.roles & ISSUERS:
        return own
    with request.site.office.connect() as connection:
        seals = [SEAL, *map(seal_key, issuing_units(connection))]
    return own | {seal: seal for seal in seals}
