"""Selects the acts of other bodies that this council reviews, and counts their warnings.

`entered` holds the acts that were typed or imported into the library.
"""

import logging
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from time import monotonic

from sqlalchemy import ColumnElement, Connection, func, select

from db.engine import write
from hub.catalogue import LANGUAGES
from hub.clock import localtime
from office.council.places.tables import communes
from office.decisions.library.acts import Act, load_acts
from office.decisions.library.draft_check.issued import check_act
from office.decisions.record.life.issuers import MERGED_ON
from office.decisions.record.life.rules import entered_key
from office.decisions.record.life.tables import entered, links, stages
from office.kit.council.profile import current_profile
from office.kit.database.tables import changed_rows
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind
from office.kit.rights.tables import unit
from office.oversight.legal_review.rules import Scope, scope_of
from office.oversight.legal_review.tables import checks

log = logging.getLogger(__name__)

TURN_SECONDS = 10.0
CHECKED_BY_PAGE = 5  # so that a new act shows its warnings before the job has run
WITH_CHECKS = entered.outerjoin(checks, checks.c.act == entered.c.id)


def reviewed_acts(connection: Connection) -> ColumnElement[bool]:
    """Return the condition on `entered` that an act is one that this council reviews."""
    issuers: dict[Scope, list[str]] = {scope: [] for scope in Scope}
    for issuer in connection.scalars(select(entered.c.issuer).distinct()):
        issuers[scope_of(issuer or "", current_profile())].append(issuer)
    inherited = entered.c.issuer.in_(issuers[Scope.BEFORE_MERGER]) & (entered.c.day < MERGED_ON)
    return (
        (entered.c.issuer.in_(issuers[Scope.ALL]) | inherited)
        & entered.c.kind.in_(("resolution", "decision"))
        & ((entered.c.notation != "") | (entered.c.file_name != ""))
    )


def is_reviewed(connection: Connection, id: int) -> bool:
    query = select(entered.c.id).filter_by(id=id).where(reviewed_acts(connection))
    return connection.scalar(query) is not None


def act_id(key: str) -> int:
    """Return the id in `entered` that a library key names, or 0 for a resolution of a session."""
    return parse_id(key[1:]) if key.startswith("n") else 0


def acts_by_id(connection: Connection, ids: Iterable[int], day: date) -> dict[int, Act]:
    acts = load_acts(connection, map(entered_key, ids), day)
    return {act_id(key): act for key, act in acts.items()}


def warning_counts(connection: Connection, acts: Mapping[int, Act]) -> dict[int, int | None]:
    """Return each act's number of warnings, or None if its text could not be checked.

    A few outdated acts are checked at once. Others keep a count that may be some minutes old. They
    are left out if they have none yet or it is zero, which the library may no longer bear out.
    """
    stored = connection.execute(select(checks).where(checks.c.act.in_(acts))).all()
    version = _library_version(connection)
    current = {row.act for row in stored if row.library_version == version}
    counts = {row.act: row.warnings for row in stored if row.warnings or row.act in current}
    for id in sorted(acts.keys() - current, reverse=True)[:CHECKED_BY_PAGE]:
        counts[id] = _count_warnings(connection, acts[id])
    return counts


def _library_version(connection: Connection) -> int:
    """Return the last change to anything that an old act is checked against."""
    names = [table.name for table in (entered, links, stages, unit, communes)]
    query = select(func.max(changed_rows.c.change)).where(changed_rows.c.table_name.in_(names))
    return connection.scalar(query) or 0


def _count_warnings(connection: Connection, act: Act) -> int | None:
    """Check an act and return its number of warnings, or None without a text or on an error."""
    try:
        report = check_act(connection, act, LANGUAGES[0])
    except ValueError, LookupError:  # one odd text must not hold up a thousand others
        log.exception("act %s could not be checked", act.key)
        return None
    return report.warnings if report else None


def _check_acts(job: Job) -> None:
    """Count the warnings of the acts that have waited longest, and leave the rest to
    the next run.
    """
    last_checked = func.coalesce(checks.c.library_version, -1)
    with job.office.connect() as connection:
        version = _library_version(connection)
        query = select(entered.c.id).select_from(WITH_CHECKS).where(last_checked != version)
        query = query.where(reviewed_acts(connection)).order_by(last_checked, entered.c.id.desc())
        ids = connection.scalars(query).all()
    if ids:
        job.require_slot()
    began = monotonic()
    for done, id in enumerate(ids):
        job.progress(done, len(ids))
        with job.office.connect() as connection:
            act = acts_by_id(connection, [id], localtime(job.now).date()).get(id)
            warnings = _count_warnings(connection, act) if act else None
        with write(job.office) as connection:
            connection.execute(checks.delete().filter_by(act=id))
            row = {"act": id, "warnings": warnings, "library_version": version}
            connection.execute(checks.insert().values(row))
        if monotonic() - began > TURN_SECONDS:
            return


CHECK = JobKind("legal_review.checking", _check_acts, every=timedelta(minutes=1), module="tasks")
