"""Restore a whole province: through its server if that runs, or else in this process."""

import asyncio
import os
import pwd
from argparse import Namespace
from contextlib import suppress
from pathlib import Path

from db.peer_auth import SERVICE
from hub import progress
from hub.auth import recovery
from hub.catalogue import text
from nghitruong.app.storage import AlreadyServed, is_locked, lock
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.ownership import owner_of
from nghitruong.cli.province import FOLDER
from nghitruong.cli.province_output import print_restored
from nghitruong.province import old_disk, records_backup, restore_plan, server
from nghitruong.province import settings as province_settings
from nghitruong.province.actions import Action
from nghitruong.province.client import ProvinceClient
from nghitruong.province.province import Province
from nghitruong.province.status import ProvinceStatus, province_status


def run(arguments: Namespace, typed: str) -> int:
    """The status is 1 if a council is not back."""
    code = recovery.parse_code(typed)
    folder, disk = arguments.data.resolve(), arguments.disk.resolve()
    with progress.step("province.reading_disk"):
        backups_dir = restore_plan.find_backups(disk, code)
        owner = _make_folder(folder)
        if owner:
            _hand_over(backups_dir, code, owner)
        plan = restore_plan.make_plan(folder, backups_dir, code, confirmed=arguments.replace)
    if restore_plan.is_done(plan) and not arguments.json:
        print(text(terminal_language(), "province.restore_done_before"))
        return 0
    if is_served := is_locked(folder):
        action = Action(
            action="restore", folder=str(backups_dir), code=code, replace=arguments.replace
        )
        client = ProvinceClient(province_settings.load(folder), terminal_language())
        status = client.perform(action)
    else:
        status = _restore_here(plan, owner)
    print_restored(status, is_served=is_served, as_json=arguments.json)
    return int(bool(status.refusals) or any(one.state == "restoring" for one in status.councils))


def _make_folder(folder: Path) -> pwd.struct_passwd | None:
    """Return the user to work as, if that is not the present one."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if os.geteuid() != 0:
        return None
    if folder == FOLDER and folder.stat().st_uid == 0:
        with suppress(KeyError):
            return pwd.getpwnam(SERVICE)
    return owner_of(folder)


def _hand_over(backups_dir: Path, code: str, owner: pwd.struct_passwd) -> None:
    """The service's user may have had another number on the lost server."""
    own = [
        *old_disk.council_folders(backups_dir, code),
        records_backup.folder_for(backups_dir, code),
    ]
    with suppress(OSError):  # a disk that knows no owners
        os.chown(backups_dir, owner.pw_uid, owner.pw_gid)
        for folder in own:
            if folder.is_dir() and not folder.is_symlink() and folder.stat().st_uid != owner.pw_uid:
                _chown_tree(folder, owner)


def _chown_tree(top: Path, owner: pwd.struct_passwd) -> None:
    """The top comes last, so that an interrupted run is repeated."""
    for _, folders, files, here in os.fwalk(top):
        for name in (*folders, *files):
            os.chown(name, owner.pw_uid, owner.pw_gid, dir_fd=here, follow_symlinks=False)
    os.chown(top, owner.pw_uid, owner.pw_gid)


def _restore_here(plan: restore_plan.Plan, owner: pwd.struct_passwd | None) -> ProvinceStatus:
    folder = plan.settings.folder
    if owner:
        _become(owner, plan.settings)
    try:
        handle = lock(folder)
    except AlreadyServed as taken:
        raise CommandError("cli.already_served", data=folder) from taken
    try:
        notices = restore_plan.apply_plan(plan)
        province = Province(plan.settings)
        province.notices.extend(notices)
        asyncio.run(server.restore_without_serving(province))
    finally:
        os.close(handle)
    return province_status(province, terminal_language())


def _become(owner: pwd.struct_passwd, settings: province_settings.ProvinceSettings) -> None:
    """Go on as the service's user, so that it can open all that the restore writes."""
    os.chown(settings.folder, owner.pw_uid, owner.pw_gid)
    with suppress(OSError):
        if not settings.sockets_dir.exists():
            server.make_sockets_dir(settings)
            os.chown(settings.sockets_dir, owner.pw_uid, owner.pw_gid)
    os.chdir(settings.folder)
    os.initgroups(owner.pw_name, owner.pw_gid)
    os.setgid(owner.pw_gid)
    os.setuid(owner.pw_uid)
    os.environ["HOME"] = owner.pw_dir
