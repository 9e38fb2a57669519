"""Check that no journal has lost acknowledged events, and that a failover could lose none.

A journal's tail is a copy of its last events, which the hub saves in its data folder so that a loss
can be noticed.
"""

from collections.abc import Iterator

import msgspec
from sqlalchemy import select

from db.audit import audit
from db.replication import has_asynchronous_replica
from hub.auth.audit import AuditAction
from hub.auth.service import DAY
from hub.journal_repair import TailState, compare_tail
from hub.journal_tail import saved_tails
from office.administration.admin.health.findings import Finding, Status, ok, problem, warning
from office.administration.admin.health.installation import Installation
from office.kit.text import format_timestamp

PROBLEM_PERIOD = DAY  # a loss raises an alert for this long, and is then a warning
WARNING_PERIOD = 30 * DAY


def check_journal(installation: Installation) -> Iterator[Finding]:
    """Report recent losses and a replica that may lag, and compare the journals with the tails."""
    yield from _recent_losses(installation)
    if _may_fail_over_to_lagging_replica(installation):
        yield warning("journal_async_replica")
    yield from _compare_tails(installation)


def _recent_losses(installation: Installation) -> Iterator[Finding]:
    query = select(audit).where(
        audit.c.act.in_((AuditAction.EVENTS_LOST, AuditAction.SESSION_LOST)),
        audit.c.at > installation.now - WARNING_PERIOD,
    )
    for row in installation.audit_rows(query.order_by(audit.c.number.desc())):
        detail = msgspec.json.decode(row.detail)
        if row.act == AuditAction.SESSION_LOST:
            code = "journal_session_lost"
        elif detail["votes_affected"] or detail["not_recountable"] or not detail["extent_known"]:
            code = "journal_lost"
        else:
            code = "journal_restored" if detail["events_restored"] else "journal_lost"
        status = Status.PROBLEM if installation.now - row.at < PROBLEM_PERIOD else Status.WARNING
        values = {**detail, "session": row.subject, "time": format_timestamp(row.at)}
        yield Finding(status, code, values)


def _may_fail_over_to_lagging_replica(installation: Installation) -> bool:
    address = installation.settings.database_url
    if not address:
        return False
    from db.failover import split_servers  # an installation on SQLite need not load the driver

    with installation.live.connect() as connection:
        return has_asynchronous_replica(connection, expected=len(split_servers(address)) > 1)


def _compare_tails(installation: Installation) -> Iterator[Finding]:
    """Check that each journal still holds the last events that the hub saved beside it."""
    compared = 0
    for session, tail in saved_tails(installation.settings.data_dir):
        with installation.live.connect() as connection:
            state = compare_tail(connection, session, tail)
        if state is TailState.RESTORED:
            continue
        unchecked_at = tail.header.unchecked_at
        if state is not TailState.CONTAINED:
            yield problem(
                "journal_behind", session=session, time=format_timestamp(tail.rows[-1].at)
            )
        elif unchecked_at and installation.now - unchecked_at < DAY:
            yield warning("journal_unchecked", session=session, time=format_timestamp(unchecked_at))
        compared += 1
    yield (
        ok("journal_ok", count=compared) if compared else Finding(Status.UNUSED, "journal_no_tails")
    )
