"""Choose the backup to restore from a folder or a disk, which several installations may share."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from hub.auth import keys, recovery
from hub.errors import UserError
from hub.record import backups, disks, encrypted_backups
from hub.record.installations import Installation, backups_of, owners
from hub.record.restore import find_backup, find_on_disk


class Choice(NamedTuple):
    path: Path
    installation: Installation
    key_files: dict[str, bytes]  # empty without a code


def choose_backup(source: Path, code: str = "", own: Installation | None = None) -> Choice:
    """Return the backup that `source` is, or the newest in it. See `choose_among`."""
    found = find_backup(source)
    if found and (found.parent != source or backups.is_backup(source)):
        return open_backup(found, code)
    if found:
        return choose_among([source], code, own, complete=False)
    folders = [backup.parent for backup in find_on_disk(source)]
    if not folders:
        raise UserError("cli.restore_none", source=str(source))
    if len(folders) > 1 and not code:
        raise UserError("cli.restore_several", folders=", ".join(map(str, folders)))
    return choose_among(folders, code, own)


def open_backup(path: Path, code: str = "") -> Choice:
    """Return a named backup, with the keys that belong to it if a code is given."""
    if not code:
        return Choice(path, Installation(), {})
    real = path.resolve()
    found = owners(real.parent)
    owner = next((found[backup] for backup in found if backup.path == real), Installation())
    return _open(path, owner, code, found.values())


def choose_among(
    folders: Iterable[Path],
    code: str = "",
    own: Installation | None = None,
    *,
    complete: bool = True,
) -> Choice:
    """Return the newest backup of the installation that is meant, or raise UserError.

    That is the one whose keys the code opens. Of several, it is the one that was in use, and
    then the `own` one, which is being replaced. It never guesses between two that were in use.
    """
    choices, refusals = [], []
    for folder in folders:
        try:
            choices += _open_newest(folder, code, complete=complete)
        except UserError as refusal:
            refusals.append(refusal)
    if not choices:
        refusals.sort(key=lambda refusal: refusal.reason != "doors.recovery_other_sheet")
        raise refusals[0] if refusals else UserError("backups.unplugged")
    choices = _prefer(choices, lambda choice: choice.installation.in_use)
    choices = _prefer(choices, _has_current_key)
    choices = _prefer(choices, lambda choice: bool(own and own.is_same(choice.installation)))
    choices.sort(key=lambda choice: choice.path.name, reverse=True)  # a name begins with its date
    first = choices[0].installation
    if any(first.is_known and _is_rival(first, other.installation) for other in choices):
        names = ", ".join(str(choice.path) for choice in choices)
        raise UserError("cli.restore_shared", backups=names)
    return choices[0]


def find_keys(source: Path, code: str, own: Installation) -> dict[str, bytes]:
    """Return an installation's key files from all folders of a disk, or raise UserError."""
    is_backup = backups.is_backup(source)
    found: dict[str, bytes] = {}
    refusal = UserError("cli.restore_no_keys", source=str(source))
    for folder in [source.resolve().parent] if is_backup else disks.backup_folders(source):
        try:
            # The oldest releases logged no keys, but the folder's list has noted them.
            noted = [owner for owner in owners(folder).values() if owner.is_same(own)]
            history = _key_history(noted)
            found = recovery.open_keys(folder, code, own.keys.union(history), history) | found
        except UserError as error:
            if error.reason == "doors.recovery_other_sheet":
                refusal = error
        except PermissionError:  # such as lost+found
            continue
    if not found:
        raise refusal
    return found


def _open_newest(folder: Path, code: str, *, complete: bool) -> list[Choice]:
    """Return each installation's newest backup in a folder, if the code opens its keys."""
    if code:
        recovery.open_keys(folder, code)  # before reading backups, which may take long
    found = {
        backup: owner
        for backup, owner in owners(folder).items()
        if backup.is_complete or not complete
    }
    newest: dict[Path, Installation] = {}
    for owner in [owner for owner in reversed(found.values()) if owner.is_known]:
        if not any(map(owner.is_same, newest.values())):
            newest[backups_of(owner, found)[-1].path] = owner
    newest = newest or {backup.path: Installation() for backup in list(found)[-1:]}
    choices = []
    for path, owner in newest.items():
        with suppress(UserError):
            choices.append(_open(path, owner, code, found.values()))
    if newest and not choices:
        raise UserError("doors.recovery_other_sheet")
    return choices


def _open(path: Path, owner: Installation, code: str, noted: Iterable[Installation]) -> Choice:
    folder = path.resolve().parent
    used = owner.keys or _keys_that_open(path, code)
    key_files = recovery.open_keys(folder, code, used, _key_history(noted)) if code else {}
    key = recovery.key_in(key_files)
    if code and backups.is_encrypted(path) and not encrypted_backups.folder_of(path, key):
        raise UserError("doors.recovery_other_sheet")
    return Choice(path, owner, key_files)


def _key_history(noted: Iterable[Installation]) -> list[str]:
    """Return the keys of a folder's backups in the order of their first use."""
    return [*dict.fromkeys(key for owner in noted for key in sorted(owner.keys))]


def _keys_that_open(path: Path, code: str) -> frozenset[str]:
    """Return the key of an encrypted backup whose owner the folder's list does not name."""
    if not (code and backups.is_encrypted(path)):
        return frozenset()
    held = recovery.keys_under(path.resolve().parent, code)
    return frozenset(key.fingerprint for key in held if encrypted_backups.folder_of(path, key))


def _has_current_key(choice: Choice) -> bool:
    """The spares may include the key of an installation that a restore has replaced."""
    current = {keys.FILE: choice.key_files.get(keys.FILE, b"")}
    return bool(recovery.fingerprints(current) & choice.installation.keys)


def _is_rival(first: Installation, other: Installation) -> bool:
    return other.in_use and not first.is_same(other)


def _prefer(choices: list[Choice], test: Callable[[Choice], bool]) -> list[Choice]:
    return list(filter(test, choices)) or choices
