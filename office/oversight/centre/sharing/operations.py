"""Keeps a commune's consent, and sends its totals when they differ from those last sent."""

from collections.abc import Collection, Mapping
from datetime import timedelta
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.kit.changes import Change, change
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_first
from office.kit.jobs import Job, JobKind
from office.kit.tabular.cells import format_value
from office.oversight.centre.sharing.counting import count_totals
from office.oversight.centre.sharing.tables import consent
from office.papers.exchange.edxml.messages import Organ
from office.papers.exchange.level_messages import (
    TOTALS,
    Totals,
    make_document,
    next_revision,
    queue_data,
    read_data,
)
from office.papers.exchange.levels import superior_of
from office.papers.exchange.outbox import QUEUED
from office.papers.exchange.tables import OutboxMessage, outbox
from office.sessions.documents.pipeline.erasure import HUB

IS_TOTALS = outbox.c.topic == "totals"


class Sent(NamedTuple):
    package: OutboxMessage
    totals: Totals

    @property
    def has_cleared(self) -> bool:
        """Whether this withdraws every total, and has left."""
        has_left = bool(self.package.ended_at) and not self.package.fault
        return has_left and all(getattr(self.totals, name) is None for name in TOTALS)


def shared_names(connection: Connection) -> list[str]:
    superior, given = superior_of(connection), connection.execute(select(consent)).first()
    return given.totals.split() if given and superior and given.superior == superior.code else []


def last_sent(connection: Connection) -> Sent | None:
    """Return the newest totals in the outbox with their package, or None if there are none."""
    from office.papers.exchange.edxml.reader import read

    newest = select(outbox).where(IS_TOTALS).order_by(outbox.c.id.desc()).limit(1)
    if (package := fetch_first(connection, OutboxMessage, newest)) is None:
        return None
    data = read_data(read(package.envelope.encode()))
    return Sent(package, data) if isinstance(data, Totals) else None


def share(tx: Change, own_id: str, names: Collection[str], counted: Mapping[str, int]) -> None:
    """Share these totals from now on, and no others."""
    if (superior := superior_of(tx.connection)) is None:
        raise UserError("passing.no_superior")
    values = {"superior": superior.code, "totals": " ".join(n for n in TOTALS if n in names)}
    tx.update_or_insert(consent, {}, **values)
    _send_if_changed(tx, own_id, counted)


def _send_if_changed(tx: Change, own_id: str, counted: Mapping[str, int]) -> None:
    """Queue the agreed totals for the superior, unless it has them or will get them."""
    superior, last = superior_of(tx.connection), last_sent(tx.connection)
    shared = {name: counted[name] for name in shared_names(tx.connection)}
    today = localtime(tx.now).date()
    if superior is None or (_is_up_to_date(last, shared, today.year) if last else not shared):
        return
    # What has not left yet is outdated, and may be what the commune has just withdrawn.
    tx.connection.execute(outbox.delete().where(IS_TOTALS, QUEUED, ~outbox.c.tried))
    document = make_document(
        Organ(own_id, current_profile().name or own_id),
        Organ(superior.code, superior.name),
        tx.now,
        code=f"SL-{today:%Y%m%d}",
        subject=text("vi", "sharing.subject", day=format_value(today)),
    )
    revision = next_revision(last.totals.revision if last else 0, tx.now)
    unshared = text("vi", "centre.not_shared")
    lines = (
        f"{text('vi', f'centre.total_{name}', year=today.year)}: {shared.get(name, unshared)}"
        for name in TOTALS
    )
    queue_data(tx, document, Totals(revision=revision, day=today, **shared), lines)


def _is_up_to_date(last: Sent, shared: Mapping[str, int], year: int) -> bool:
    """Return whether the province has these totals already, or will get them."""
    same = all(getattr(last.totals, name) == shared.get(name) for name in TOTALS)
    return same and not last.package.fault and (last.totals.day.year == year or not shared)


def _send_daily(job: Job) -> None:
    if not job.settings.exchanges:
        return
    with job.office.connect() as connection:
        if connection.scalar(select(consent.c.id)) is None:
            return
    counted = count_totals(job.office, job.settings, localtime(job.now).date())
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        _send_if_changed(tx, job.settings.exchange_organ_id, counted)


SEND = JobKind("sharing.sending", _send_daily, every=timedelta(days=1), module="exchange")
