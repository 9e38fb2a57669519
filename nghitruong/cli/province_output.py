"""Print the state of a province's councils."""

from __future__ import annotations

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
