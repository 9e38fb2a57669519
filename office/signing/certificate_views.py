"""The signers' certificates: the clerk confirms or removes one, a signer sees their own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth import accounts
from hub.errors import UserError
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.signing.access import page
from office.signing.papers import ISSUERS, PATH
from office.signing.tables import certificates

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

CERTIFICATES = f"{PATH}/certificates"


def index(request: PageRequest) -> Response:
    keeps = bool(request.user.roles & ISSUERS)
    with request.site.office.connect() as connection:
        every = connection.execute(select(certificates).order_by(certificates.c.id.desc())).all()
    shown = [row for row in every if keeps or row.person == request.session.person]
    taken = {row.key: row.person for row in every if row.confirmed}
    names = accounts.names(request.site.auth)
    return page(request, "certificates", shown=shown, taken=taken, names=names, keeps=keeps)


def decide(request: PageRequest) -> Response:
    if not request.user.roles & ISSUERS:
        raise UserError("doors.not_allowed")
    query = select(certificates).filter_by(id=parse_id(request.form.get("certificate", "")))
    with change(request.site.office, request.acting_user, request.now) as tx:
        row = tx.connection.execute(query).first()
        if row and request.form.get("act") == "remove":
            tx.delete(certificates, row.id)
        elif row and request.form.get("act") == "confirm" and not row.confirmed:
            tx.update(certificates, row.id, confirmed=True)
            notify(tx.connection, row.person, "signing.notice_confirmed", tx.now, link=PATH)
    return request.redirect(CERTIFICATES)


def count_unconfirmed(request: PageRequest) -> int:
    """Count the certificates that wait for the visitor's word."""
    if not request.user.roles & ISSUERS:
        return 0
    with request.site.office.connect() as connection:
        return connection.scalar(select(func.count()).where(~certificates.c.confirmed)) or 0
