"""Print the state of a province's councils."""

import sys
from typing import TYPE_CHECKING

import msgspec

from hub.catalogue import text
from hub.web.rendering import format_timestamp
from nghitruong.cli import terminal_language

if TYPE_CHECKING:
    from nghitruong.province.actions import Action
    from nghitruong.province.status import CouncilStatus, ProvinceStatus


def print_status(status: ProvinceStatus, *, as_json: bool) -> None:
    if as_json:
        print(msgspec.json.encode(status).decode())
        return
    for council in status.councils:
        print(_describe(council))
        for problem in council.problems:
            print(f"    {problem}")
    for problem in status.problems:
        print(problem)


def print_restored(status: ProvinceStatus, *, is_served: bool, as_json: bool) -> None:
    """Print each council with the time of its backup, then what is left to do."""
    if as_json:
        print_status(status, as_json=True)
        return
    language = terminal_language()
    for council in status.councils:
        at = council.restored_from
        origin = text(language, _origin(council), time=f"{at:%H:%M:%S %d/%m/%Y}" if at else "")
        state = text(language, f"province.state_{council.state}")
        print(f"{council.name}: {council.title} · {council.organ_id} · {state} · {origin}")
    for notice in status.notices:
        print(notice)
    failed = [council for council in status.councils if council.state == "restoring"]
    for refusal in dict.fromkeys(
        [*status.refusals, *(one for it in failed for one in it.problems)]
    ):
        print(refusal, file=sys.stderr)
    counts = {"count": len(status.councils) - len(failed), "total": len(status.councils)}
    print(text(language, "province.restore_summary", **counts))
    print(text(language, "cli.restore_waits"))
    if not is_served:
        print(text(language, "province.restore_start"))


def _origin(council: CouncilStatus) -> str:
    if council.state == "restoring":
        return "province.origin_failed"
    if council.restored_from:
        return "province.origin_backup" if council.set_up else "province.origin_backup_unused"
    if council.state == "moved":
        return "province.origin_pc"
    return (
        "province.origin_kept"
        if council.set_up or council.backed_up_at
        else "province.origin_empty"
    )


def print_outcome(
    action: Action, before: ProvinceStatus, after: ProvinceStatus, *, as_json: bool
) -> None:
    """Print the councils that have changed, and what was refused."""
    if as_json:
        print_status(after, as_json=True)
        return
    language = terminal_language()
    with_links = action.action in ("add", "link")
    for council in after.councils:
        lists_all = action.action == "link" and not action.council and council.set_up_link
        if council not in before.councils or lists_all:
            print(_describe(council))
            if with_links and council.set_up_link:
                print(f"    {council.set_up_link}")
    for notice in after.notices:
        print(notice)
    for refusal in after.refusals:
        print(refusal, file=sys.stderr)
    if not after.refusals:
        print(text(language, "province.done"))


def _describe(council: CouncilStatus) -> str:
    language = terminal_language()
    never = text(language, "province.never")
    return text(
        language,
        "province.status_line",
        name=council.name,
        title=council.title,
        state=text(language, f"province.state_{council.state}"),
        version=council.version,
        used=council.used_mb,
        quota=council.quota_mb,
        backup=format_timestamp(council.backed_up_at) if council.backed_up_at else never,
    )
