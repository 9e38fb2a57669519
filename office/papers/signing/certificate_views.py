"""The signers' certificates: the clerk confirms or removes one, a signer sees their own."""

from sqlalchemy import func, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.papers.signing.access import page
from office.papers.signing.papers import ISSUERS, PATH
from office.papers.signing.tables import RecordedCertificate, certificates

CERTIFICATES = f"{PATH}/certificates"


def index(request: PageRequest) -> Response:
    is_clerk = bool(request.user.roles & ISSUERS)
    recorded = fetch_all(
        request.db, RecordedCertificate, select(certificates).order_by(certificates.c.id.desc())
    )
    shown = [
        certificate
        for certificate in recorded
        if is_clerk or certificate.person == request.session.person
    ]
    taken = {
        certificate.key: certificate.person for certificate in recorded if certificate.confirmed
    }
    names = accounts.names(request.site.auth)
    return page(request, "certificates", shown=shown, taken=taken, names=names, keeps=is_clerk)


def decide(request: PageRequest) -> Response:
    """Confirm or remove a certificate. Only a clerk may."""
    if not request.user.roles & ISSUERS:
        raise UserError("doors.not_allowed")
    query = select(certificates).filter_by(id=parse_id(request.form.get("certificate", "")))
    with change(request.site.office, request.acting_user, request.now) as tx:
        certificate = fetch_first(tx.connection, RecordedCertificate, query)
        if certificate and request.form.get("act") == "remove":
            tx.delete(certificates, certificate.id)
        elif certificate and request.form.get("act") == "confirm" and not certificate.confirmed:
            tx.update(certificates, certificate.id, confirmed=True)
            notify(tx.connection, certificate.person, "signing.notice_confirmed", tx.now, link=PATH)
    return request.redirect(CERTIFICATES)


def count_unconfirmed(request: PageRequest) -> int:
    if not request.user.roles & ISSUERS:
        return 0
    return request.db.scalar(select(func.count()).where(~certificates.c.confirmed)) or 0
