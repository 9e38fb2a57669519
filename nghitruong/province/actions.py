"""The technician's requests, which the page and the command both send."""

import asyncio
import os
from functools import partial
from pathlib import Path
from typing import Annotated, Literal

from msgspec import Meta, Struct

from hub.auth import recovery
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import Upload
from nghitruong.province import commune_list, maintenance, moving, releases, restore_plan
from nghitruong.province.council import Council
from nghitruong.province.province import Province
from nghitruong.province.records import State
from office.kit.files import viruses
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Unreadable

Name = Literal[
    "add",
    "link",
    "suspend",
    "resume",
    "quota",
    "backup",
    "upgrade",
    "move_out",
    "move_in",
    "remove",
    "restore",
    "token",
]
SERVED = (State.ACTIVE, State.SUSPENDED)
# The states in which a council takes each action.
ALLOWED: dict[str, tuple[State, ...]] = {
    "link": (State.NEW, State.ACTIVE),
    "suspend": (State.ACTIVE,),
    "resume": (State.SUSPENDED, State.MOVED),
    "quota": (State.NEW, *SERVED),
    "backup": SERVED,
    "upgrade": tuple(State),
    "move_out": SERVED,
    "move_in": tuple(State),
    "remove": (State.NEW, *SERVED),
    "token": (State.SUSPENDED, State.MOVED),
}


class Action(Struct, frozen=True, kw_only=True):
    """Without a `council`, `link`, `backup` and `upgrade` apply to all that need it."""

    action: Name
    council: str = ""
    lines: str = ""
    file: bytes = b""
    file_name: str = ""
    quota_mb: Annotated[int, Meta(ge=0, le=1_000_000)] = 0
    release: str = ""  # a version or a folder; empty: the newest
    folder: str = ""  # of a move; empty: `moves/NAME`
    code: str = ""
    replace: bool = False  # a backup may take the place of the data in use


async def perform(province: Province, action: Action) -> UserError | None:
    """Queue the tasks, or return the refusal. That and later ones go to `province.refusals`."""
    if not province.pending:
        province.refusals.clear()
        province.notices.clear()
    try:
        needs_disk = action.action in ("backup", "upgrade")
        if needs_disk and not await asyncio.to_thread(province.settings.has_backup_disk):
            raise UserError("province.no_backup_disk", folder=str(province.settings.backups_dir))
        if action.action == "add":
            province.add(await _read_entries(province, action))
        elif action.action == "restore":
            disk, code = province.settings.folder / action.folder, recovery.parse_code(action.code)
            await restore_plan.take_over(province, disk, code, confirmed=action.replace)
        elif action.action == "upgrade":
            province.upgrade(_chosen(province, action), _release(province, action.release))
        else:
            for council in _chosen(province, action):
                await _perform_on(province, council, action)
    except UserError as error:
        refusal = error
    except OSError as error:
        refusal = UserError("province.not_saved", cause=str(error))
    else:
        return None
    province.refusals.append(refusal)
    return refusal


def may(council: Council, action: str) -> bool:
    record = council.record
    if record.must_restore:
        return action == "move_in" or (action == "remove" and record.number > 0)
    if action == "move_in" and record.state is State.ACTIVE:
        return not record.report.set_up  # nobody works there yet
    if action == "link" and record.report.set_up:
        return False
    if action == "remove" and (record.report.set_up or not record.number):
        return False
    if action == "resume" and record.must_roll_back:
        return True
    return record.state in ALLOWED[action]


def _chosen(province: Province, action: Action) -> list[Council]:
    if not action.council and action.action in ("link", "backup", "upgrade"):
        councils = [one for one in province.councils.values() if may(one, action.action)]
        # A new link would end the one that its clerk may have already.
        return [one for one in councils if not (action.action == "link" and one.set_up_link)]
    council = province.find(action.council)
    if council.record.must_restore and not may(council, action.action):
        raise UserError("province.not_restored", council=council.record.territory)
    if not may(council, action.action):
        raise UserError(f"province.cannot_{action.action}", council=council.record.territory)
    return [council]


async def _perform_on(province: Province, council: Council, action: Action) -> None:
    submit = partial(province.submit, council)
    match action.action:
        case "link":
            submit("prepare", maintenance.prepare)
        case "suspend":
            submit("suspend", maintenance.suspend)
        case "resume":
            submit("resume", maintenance.resume)
        case "backup":
            submit("backup", maintenance.back_up)
        case "quota":
            _set_quota(council, action.quota_mb)
        case "token":
            submit("token", moving.issue_token)
        case "remove":
            submit("remove", province.remove)
        case "move_out":
            submit("move_out", partial(moving.move_out, target=_folder(council, action)))
        case "move_in":
            source, code = _folder(council, action), recovery.parse_code(action.code)
            work = partial(moving.move_in, source=source, code=code, confirmed=action.replace)
            submit("move_in", work)


def _set_quota(council: Council, megabytes: int) -> None:
    """A hub reads its quota when it starts, so restart one that is not in a sitting."""
    if not megabytes:
        raise UserError("province.bad_quota")
    council.update(quota_mb=megabytes)
    council.wake()  # a refused package may now fit
    for service in (council.hub, council.portal):
        if not council.is_sitting():
            service.stop()


def _folder(council: Council, action: Action) -> Path:
    given = action.folder.strip()
    return council.settings.folder / given if given else moving.default_folder(council)


def _release(province: Province, wanted: str) -> releases.Release:
    for release in releases.installed(province.settings):
        if not wanted or wanted.rstrip("/") in release:
            return release
    raise UserError("province.no_release", release=wanted, folder=province.settings.releases_at)


async def _read_entries(province: Province, action: Action) -> list[commune_list.Entry]:
    entries = commune_list.read_lines(action.lines)
    if action.file_name:
        uploads = [Upload(action.file_name, action.file)]
        socket = os.environ.get("NGHITRUONG_CLAMD_SOCKET", "")
        scanning = Settings(data_dir=province.settings.folder, clamd_socket=socket)
        await asyncio.to_thread(viruses.scan_uploads, scanning, uploads)
        read = partial(read_in_child, commune_list.read_file, action.file, action.file_name)
        try:
            entries += await asyncio.to_thread(read)
        except Unreadable as error:
            reason = format_problem(error.problem, province.settings.language)
            raise UserError("province.list_unreadable", cause=reason) from error
    if not entries:
        raise UserError("province.list_empty")
    return entries
