"""The signers' certificates: the clerk confirms or removes one, a signer sees their own."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.kit.changes import change
from office.kit.notices import notify
from office.kit.written import id_in
from office.signing.papers import ISSUERS, PATH
from office.signing.tables import certificates
from office.signing.visiting import page

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

CERTIFICATES = f"{PATH}/certificates"


def front(ask: Ask) -> Response:
    keeps = bool(ask.here.roles & ISSUERS)
    with ask.site.office.connect() as connection:
        every = connection.execute(select(certificates).order_by(certificates.c.id.desc())).all()
    shown = [one for one in every if keeps or one.person == ask.session.person]
    taken = {one.key: one.person for one in every if one.confirmed}
    names = accounts.names(ask.site.doors)
    return page(ask, "certificates", shown=shown, taken=taken, names=names, keeps=keeps)


def decide(ask: Ask) -> Response:
    if not ask.here.roles & ISSUERS:
        raise Refused("doors.not_allowed")
    asked = select(certificates).filter_by(id=id_in(ask.form.get("certificate", "")))
    with change(ask.site.office, ask.by, ask.now) as c:
        row = c.connection.execute(asked).first()
        if row and ask.form.get("act") == "remove":
            c.delete(certificates, row.id)
        elif row and ask.form.get("act") == "confirm" and not row.confirmed:
            c.update(certificates, row.id, confirmed=True)
            notify(c.connection, row.person, "signing.notice_confirmed", c.now, link=PATH)
    return ask.go(CERTIFICATES)


def unconfirmed(ask: Ask) -> int:
    """Count the certificates that wait for the visitor's word."""
    if not ask.here.roles & ISSUERS:
        return 0
    with ask.site.office.connect() as connection:
        return connection.scalar(select(func.count()).where(~certificates.c.confirmed)) or 0
