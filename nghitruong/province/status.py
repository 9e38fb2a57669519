"""How each council is, for the technician's page and command."""

from datetime import datetime

from msgspec import Struct

from hub.catalogue import catalogue, text
from hub.web.rendering import error_message
from nghitruong.province.council import Council
from nghitruong.province.province import Province
from nghitruong.province.records import State

NEARLY_FULL = 0.9


class CouncilStatus(Struct, frozen=True, kw_only=True):
    name: str
    title: str
    organ_id: str
    state: str  # new, restoring, asleep, awake, sitting, failing, suspended or moved
    task: str
    hub: str
    portal: str
    set_up: bool
    set_up_link: str
    version: str
    backed_up_at: int  # microseconds; 0: never
    used_mb: int
    quota_mb: int
    problems: list[str]  # sentences
    restored_from: datetime | None = None  # with the whole province; the hall's time


class ProvinceStatus(Struct, frozen=True, kw_only=True):
    councils: list[CouncilStatus]
    pending: int  # tasks
    refusals: list[str]
    notices: list[str] = []
    problems: list[str] = []  # of the server itself

    @property
    def has_problems(self) -> bool:
        return bool(self.problems) or any(council.problems for council in self.councils)


def province_status(province: Province, language: str) -> ProvinceStatus:
    return ProvinceStatus(
        councils=[council_status(one, language) for one in province.councils.values()],
        pending=province.pending,
        refusals=[error_message(language, error) for error in province.refusals],
        notices=[notice.translate(language) for notice in province.notices],
        problems=[error_message(language, error) for error in province.problems.values()],
    )


def council_status(council: Council, language: str) -> CouncilStatus:
    record = council.record
    return CouncilStatus(
        name=record.name,
        title=record.territory[0].upper() + record.territory[1:],
        organ_id=record.organ_id,
        state=state_of(council),
        task=council.task,
        hub=council.settings.origin(record.hub_host),
        portal=council.settings.origin(record.name),
        set_up=record.report.set_up,
        set_up_link="" if record.report.set_up else council.set_up_link,
        version=record.version,
        backed_up_at=record.backed_up_at,
        used_mb=record.report.used_mb,
        quota_mb=record.quota_mb,
        problems=_problems(council, language),
        restored_from=record.restored_from,
    )


def state_of(council: Council) -> str:
    record = council.record
    if record.must_restore:
        return "restoring"
    if record.state is not State.ACTIVE:
        return str(record.state)
    if (
        council.hub.failing
        or council.portal.failing
        or (record.must_roll_back and not council.task)
    ):
        return "failing"
    if council.is_sitting():
        return "sitting"
    return "awake" if council.hub.running else "asleep"


def failures_of(council: Council, language: str) -> list[str]:
    """Return what the technician must put right."""
    record = council.record
    if record.must_restore:
        keys = [] if council.task else ["restore_failed"]
    elif record.state is State.MOVED:
        keys = []
    else:
        # A missing disk is one problem, not one for each council.
        tasks = record.failures if council.limits.has_backup_disk else record.failures - {"backup"}
        keys = [f"{task}_failed" for task in sorted(tasks)]
        keys += ["does_not_start"] if council.hub.failing or council.portal.failing else []
        keys += ["not_rolled_back"] if record.must_roll_back and not council.task else []
    return [text(language, f"province.{key}", council=record.territory) for key in keys]


def _problems(council: Council, language: str) -> list[str]:
    record = council.record
    problems = failures_of(council, language)
    if record.state is State.MOVED or record.must_restore:
        return problems
    if record.report.used_mb >= record.quota_mb:
        problems.append(text(language, "province.full"))
    elif record.report.used_mb >= NEARLY_FULL * record.quota_mb:
        problems.append(text(language, "province.nearly_full"))
    # This server knows of backups first hand, and a sleeping council's own view of them is old.
    failed = [name for name in record.report.problems if name != "backup"]
    # A newer release may report a check that this one does not know.
    checks = [catalogue(language).get(f"health.check_{name}", name) for name in failed]
    if checks:
        problems.append(text(language, "province.checks_failed", checks=", ".join(checks)))
    return problems
