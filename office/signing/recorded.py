"""Which certificates are whose. A name is not enough: two people may have the same."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import or_, select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.kit.apart import apart
from office.kit.changes import change
from office.signing.signing import Occasion, presented_by
from office.signing.stamps import Presented
from office.signing.tables import certificates

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.signing.keys.port import Key
    from office.signing.papers import Paper
    from office.signing.stamps import Holder


def admitted(
    ask: Ask, paper: Paper, key: Key | tuple[bytes, ...], occasion: Occasion
) -> Presented | None:
    """Return the certificate with which the visitor may sign; the seal is known by its name."""
    presented = apart(Presented | None, presented_by, key, occasion) if paper.may_sign else None
    if presented:
        _admit(ask, occasion.holder, presented)
    return presented


def _admit(ask: Ask, holder: Holder, presented: Presented) -> None:
    """Leave a doubtful one for the clerk to confirm, and refuse it."""
    person = ask.session.person
    with ask.site.office.connect() as connection:
        known = _confirmed(connection, person, presented)
    if any((one.person, one.key) == (person, presented.key) for one in known):
        return
    if doubt := _doubt(ask, holder, presented, known):
        with change(ask.site.office, ask.by, ask.now) as c:
            record(c, presented, confirmed=False)
        raise doubt


def record(c: Change, presented: Presented, *, confirmed: bool) -> None:
    """Write down that the actor has presented a certificate, or has signed with it."""
    own = {"person": c.by.actor, "key": presented.key}
    facts = {it: getattr(presented, it) for it in ("name", "issuer", "serial", "until")}
    row = c.connection.execute(select(certificates).filter_by(**own)).first()
    if row is None:
        c.insert(certificates, **own, **facts, confirmed=confirmed, presented_at=c.now)
    elif (row.serial, row.confirmed) != (presented.serial, confirmed or row.confirmed):
        c.update(certificates, row.id, **facts, confirmed=confirmed or row.confirmed)


def _confirmed(connection: Connection, person: str, presented: Presented) -> Sequence[Row[Any]]:
    concerning = or_(certificates.c.person == person, certificates.c.key == presented.key)
    found = select(certificates).where(concerning, certificates.c.confirmed)
    return connection.execute(found.order_by(certificates.c.id.desc())).all()


def _doubt(
    ask: Ask, holder: Holder, presented: Presented, known: Sequence[Row[Any]]
) -> Refused | None:
    if other := next((one for one in known if one.key == presented.key), None):
        return Refused("signing.certificate_taken", serial=presented.serial, account=other.person)
    if known:
        return Refused("signing.certificate_other", serial=presented.serial, known=known[0].serial)
    others = (one for one in accounts.every(ask.site.doors) if one.person != ask.session.person)
    if any(holder.is_named(one.name) for one in others if not one.closed):
        return Refused("signing.certificate_namesake", serial=presented.serial, name=holder.name)
    return None
