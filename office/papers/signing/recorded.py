"""Records which certificate is whose. A name is not enough, since two people may share one.

A signer "presents" a certificate by trying to sign with it. It is doubtful if it is recorded for
somebody else, if they have another on record, or if another account has their name.
"""

from sqlalchemy import Connection, Engine, or_, select

from db.accounts import account
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.database.records import fetch_all, fetch_first
from office.kit.processes import apart
from office.papers.signing.child_tasks import Occasion, presented_by
from office.papers.signing.keys.port import Key
from office.papers.signing.papers import SignablePaper
from office.papers.signing.stamps import Holder, SigningCertificate
from office.papers.signing.tables import RecordedCertificate, certificates


def authorized_certificate(
    request: PageRequest, paper: SignablePaper, key: Key | tuple[bytes, ...], occasion: Occasion
) -> SigningCertificate | None:
    """Check that a key's certificate is the user's, and return it.

    A doubtful one is recorded for the clerk to confirm, and refused. A seal or a test key gives
    None: a seal is known by its name alone.
    """
    presented = (
        apart(SigningCertificate | None, presented_by, key, occasion) if paper.may_sign else None
    )
    if presented:
        office, person = request.site.office, request.session.person
        if doubt := find_doubt(office, occasion.settings, person, occasion.holder, presented):
            with change(office, request.acting_user, request.now) as tx:
                record_certificate(tx, person, presented, confirmed=False)
            raise doubt
    return presented


def find_doubt(
    office: Engine, settings: Settings, person: str, holder: Holder, presented: SigningCertificate
) -> UserError | None:
    """Return why the clerk must confirm a certificate before it counts as this person's."""
    with office.connect() as connection:
        existing = _confirmed(connection, person, presented)
    if any((known.person, known.key) == (person, presented.key) for known in existing):
        return None
    if other := next((known for known in existing if known.key == presented.key), None):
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


def record_certificate(
    tx: Change, person: str, presented: SigningCertificate, *, confirmed: bool
) -> None:
    """Record that a person has presented a certificate. One that is confirmed stays so."""
    key = {"person": person, "key": presented.key}
    facts = {name: getattr(presented, name) for name in ("name", "issuer", "serial", "until")}
    known = fetch_first(tx.connection, RecordedCertificate, select(certificates).filter_by(**key))
    if known is None:
        tx.insert(certificates, **key, **facts, confirmed=confirmed, presented_at=tx.now)
    elif (known.serial, known.confirmed) != (presented.serial, confirmed or known.confirmed):
        tx.update(certificates, known.id, **facts, confirmed=confirmed or known.confirmed)


def _confirmed(
    connection: Connection, person: str, presented: SigningCertificate
) -> list[RecordedCertificate]:
    """Return the confirmed certificates of this person or with this key, the newest first."""
    concerning = or_(certificates.c.person == person, certificates.c.key == presented.key)
    query = select(certificates).where(concerning, certificates.c.confirmed)
    return fetch_all(connection, RecordedCertificate, query.order_by(certificates.c.id.desc()))
