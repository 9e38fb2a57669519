"""How each council is, for the technician's page and command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from hub.catalogue import catalogue, text
from hub.web.rendering import error_message
from nghitruong.province.records import State

if TYPE_CHECKING:
    from nghitruong.province.council import Council
    from nghitruong.province.province import Province

NEARLY_FULL = 0.9


class CouncilStatus(Struct, frozen=True, kw_only=True):
    name: str
    title: str
    organ_id: str
    state: str  # new, asleep, awake, sitting, failing, suspended or moved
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


class ProvinceStatus(Struct, frozen=True, kw_only=True):
    councils: list[CouncilStatus]
    pending: int  # tasks
    refusals: list[str]
    notices: list[str] = []


def province_status(province: Province, language: str) -> ProvinceStatus:
    return ProvinceStatus(
        councils=[council_status(one, language) for one in province.councils.values()],
        pending=province.pending,
        refusals=[error_message(language, error) for error in province.refusals],
        notices=[notice.translate(language) for notice in province.notices],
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
    )


def state_of(council: Council) -> str:
    record = council.record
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


def _problems(council: Council, language: str) -> list[str]:
    record = council.record
    if record.state is State.MOVED:
        return []
    problems = [
        text(language, f"province.{task}_failed", council=record.territory)
        for task in sorted(record.failures)
    ]
    if council.hub.failing or council.portal.failing:
        problems.append(text(language, "province.does_not_start"))
    if record.must_roll_back and not council.task:
        problems.append(text(language, "province.not_rolled_back"))
    if record.report.used_mb >= record.quota_mb:
        problems.append(text(language, "province.full"))
    elif record.report.used_mb >= NEARLY_FULL * record.quota_mb:
        problems.append(text(language, "province.nearly_full"))
    # A newer release may report a check that this one does not know.
    names = catalogue(language)
    checks = [names.get(f"health.check_{name}", name) for name in record.report.problems]
    if checks:
        problems.append(text(language, "province.checks_failed", checks=", ".join(checks)))
    return problems
