"""The page for the picture of a signer's handwriting, and for a clerk those of the seals."""

from base64 import b64encode

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.processes import apart
from office.papers.outgoing.series import issuing_units
from office.papers.signing.access import page, signing_of
from office.papers.signing.operations import SEAL, picture_key, seal_key
from office.papers.signing.papers import ISSUERS
from office.papers.signing.preview import ink_of
from office.papers.signing.tables import pictures


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    kept = {
        kind: b64encode(signing_of(request).picture(request.db, holder)).decode()
        for kind, holder in _editable_pictures(request).items()
    }
    return page(request, "pictures", kept=kept, refusal=refusal)


def save(request: PageRequest) -> Response:
    holder = _editable_pictures(request).get(request.form.get("kind", ""))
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


def _editable_pictures(request: PageRequest) -> dict[str, str]:
    own = {"hand": picture_key(request.session.person)}
    if not request.user.roles & ISSUERS:
        return own
    seals = [SEAL, *map(seal_key, issuing_units(request.db))]
    return own | {seal: seal for seal in seals}
