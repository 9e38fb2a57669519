"""Which certificates are whose. A name is not enough: two people may have the same."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import or_, select

from db.accounts import account
from hub.errors import UserError
from office.kit.changes import change
from office.kit.database.live import read_live
from office.kit.processes import apart
from office.signing.child_tasks import Occasion, presented_by
from office.signing.stamps import SigningCertificate
from office.signing.tables import certificates

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Engine, Row

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.signing.keys.port import Key
    from office.signing.papers import Paper
    from office.signing.stamps import Holder


def authorized_certificate(
    request: PageRequest, paper: Paper, key: Key | tuple[bytes, ...], occasion: Occasion
) -> SigningCertificate | None:
    """Return the certificate with which the visitor may sign; the seal is known by its name."""
    presented = (
        apart(SigningCertificate | None, presented_by, key, occasion) if paper.may_sign else None
    )
    if presented:
        office, person = request.site.office, request.session.person
        if doubt := find_doubt(office, occasion.settings, person, occasion.holder, presented):
            with change(office, request.acting_user, request.now) as tx:
                record(tx, person, presented, confirmed=False)
            raise doubt
    return presented


def find_doubt(
    office: Engine, settings: Settings, person: str, holder: Holder, presented: SigningCertificate
) -> UserError | None:
    """Return why the clerk must confirm a certificate before it counts as this person's."""
    with office.connect() as connection:
        existing = _confirmed(connection, person, presented)
    if any((row.person, row.key) == (person, presented.key) for row in existing):
        return None
    if other := next((row for row in existing if row.key == presented.key), None):
        return UserError("signing.certificate_taken", serial=presented.serial, account=other.person)
    if existing:
        return UserError(
            "signing.certificate_other", serial=presented.serial, known=existing[0].serial
        )
    others = select(account.c.name).where(account.c.person != person, ~account.c.closed)
    with read_live(settings) as connection:
        has_namesake = any(map(holder.is_named, connection.scalars(others).all()))
    if has_namesake:
        return UserError("signing.certificate_namesake", serial=presented.serial, name=holder.name)
    return None


def record(tx: Change, person: str, presented: SigningCertificate, *, confirmed: bool) -> None:
    """Write down that a person has presented a certificate, or has signed with it."""
    own = {"person": person, "key": presented.key}
    facts = {value: getattr(presented, value) for value in ("name", "issuer", "serial", "until")}
    row = tx.connection.execute(select(certificates).filter_by(**own)).first()
    if row is None:
        tx.insert(certificates, **own, **facts, confirmed=confirmed, presented_at=tx.now)
    elif (row.serial, row.confirmed) != (presented.serial, confirmed or row.confirmed):
        tx.update(certificates, row.id, **facts, confirmed=confirmed or row.confirmed)


def _confirmed(
    connection: Connection, person: str, presented: SigningCertificate
) -> Sequence[Row[Any]]:
    concerning = or_(certificates.c.person == person, certificates.c.key == presented.key)
    query = select(certificates).where(concerning, certificates.c.confirmed)
    return connection.execute(query.order_by(certificates.c.id.desc())).all()
