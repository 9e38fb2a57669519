"""Backs up and restores the extras: files outside the record, above all recordings and clips.

The backups of a folder share these files, named by digest. Each has its own list of them.

A move is a backup for moving to another machine, which also holds the recordings.
"""

import errno
import hashlib
import os
import shutil
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Annotated, NamedTuple

from msgspec import DecodeError, Meta, Struct, json

from hub import atomic, progress
from hub.record import backups, encrypted_backups, installations
from hub.record.backup_writer import BackupMismatch, BackupWriteError
from hub.record.encryption import EncryptedFiles
from hub.settings import Settings
from office.kit.files.content import is_intact
from office.kit.zalo.tokens import PENDING_FILE

SHARED = "nghitruong.extras"
STAGED = "extras"  # in the folder where a restore is prepared
CHUNK_BYTES = 1 << 20
RESERVED_BYTES = 1 << 20  # for the sidecar files written after a backup is verified


class Extra(Struct, frozen=True):
    name: str  # begins with one of the `_places`
    digest: Annotated[str, Meta(pattern=r"^([0-9a-f]{64})?\Z")]  # empty if it was left out
    size: Annotated[int, Meta(ge=0)]
    modified_ns: Annotated[int, Meta(ge=0, le=(1 << 63) - 1)]


class Staged(NamedTuple):
    """How many extras a restore has, and which are damaged."""

    files: int = 0
    damaged: Sequence[str] = ()
    is_complete: bool = True  # no file is missing altogether, as from a folder copied in part
    missing: Sequence[str] = ()  # recordings that the backup lacks, or this machine has no room for


def latest_move(backup: Path) -> Path | None:
    """Return this backup if it is a move, or else the latest move before it, or None.

    Hourly backups may follow a move, and restoring one of them brings that move's extras.
    """
    backup = backup.resolve()
    if not (backup.parent / SHARED).exists():
        return backup if _is_move(backup) else None
    found = installations.owners(backup.parent)
    owner = next((found[known] for known in found if known.path == backup), None)
    paths = [known.path for known in installations.backups_of(owner, found)] if owner else []
    earlier = paths[: paths.index(backup)] if backup in paths else []
    return next(filter(_is_move, [backup, *reversed(earlier)]), None)


def back_up(settings: Settings, backup: Path) -> None:
    """Copy the files that the backup's folder lacks, read them back, and list them all."""
    store = backup.parent / SHARED
    try:
        files = _find_files(settings)
        store.mkdir(mode=0o700, exist_ok=True)
        sizes = {name: _size(file) for name, file in files.items()}
        stored = sum(file.stat().st_size for file in store.iterdir())
        _require_space(store, sum(sizes.values()) - stored + RESERVED_BYTES)
        copied = (_store(name, files[name], store) for name in track(sizes))
        extras = [extra for extra in copied if extra]
        _list_path(backup).write_bytes(json.encode(extras))
        backups.sync_to_disk([store, _list_path(backup)])
        if _read_list(backup) != extras:
            raise BackupMismatch(backup.parent)
    except DecodeError as error:
        raise BackupMismatch(backup.parent) from error
    except OSError as error:
        raise BackupWriteError(backup.parent, error) from error


def back_up_encrypted(settings: Settings, plain: Path, store: EncryptedFiles) -> None:
    """Encrypt a move's files that `store` lacks, and list them beside the backup being prepared."""
    found = _find_files(settings)
    extras = []
    for name in track({name: _size(file) for name, file in found.items()}):
        try:
            extras.append(encrypt(name, found[name], store))
        except OSError:
            if found[name].exists():
                raise
    write_list(plain, backups.EXTRAS, extras)


def write_list(plain: Path, end: str, extras: Sequence[Extra]) -> None:
    """List extras beside a backup that is about to be encrypted, so that pruning keeps them."""
    lines = b",\n".join(map(json.encode, extras))  # so that backups share the list's blocks
    backups.sibling_path(plain, end).write_bytes(b"[%s]" % lines)
    with backups.sibling_path(plain, backups.FILES).open("a", encoding="ascii") as listing:
        listing.writelines(f"\n{extra.digest}" for extra in extras if extra.digest)


def encrypt(name: str, source: Path, store: EncryptedFiles) -> Extra:
    """Store a file encrypted and verify it, unless it is there already. Return its entry."""
    extra = _describe(name, source)
    if not is_intact(store, extra.digest):
        _require_space(store.root.parents[1], extra.size + RESERVED_BYTES)
        with source.open("rb") as stream:  # only as far as it was hashed
            chunks = iter(lambda: stream.read(min(CHUNK_BYTES, extra.size - stream.tell())), b"")
            store.write(extra.digest, chunks)
        if not is_intact(store, extra.digest):
            raise BackupMismatch(store.root.parents[1])
    return extra


def prune(folder: Path) -> None:
    """Delete the files that no backup lists, unless one is in progress or a list is damaged."""
    with suppress(OSError, DecodeError):
        stored = list((folder / SHARED).iterdir())
        if any(folder.glob(f"nghitruong-*{backups.PART}")):
            return
        moves = filter(_is_move, (backup.path for backup in backups.list_backups(folder)))
        listed = {extra.digest for move in moves for extra in _read_list(move)}
        for file in stored:
            if file.name not in listed:
                backups.remove(file)


def stage(backup: Path, settings: Settings, folder: Path) -> Staged:
    """Copy the intact files that this installation lacks into a folder, for `install`.

    An encrypted backup is given as `unpacked` yields it. A move must bring all its files. Other
    recordings never stop a restore: those that are not on the disk or do not fit are `missing`.
    """
    move = latest_move(backup)
    recordings = backups.sibling_path(backup.resolve(), backups.RECORDINGS)
    try:
        required = {extra.name: extra for extra in (_read_list(move) if move else [])}
    except OSError, DecodeError:
        return Staged(0, [_list_path(move or backup).name], is_complete=False)
    opened = encrypted_backups.opened(backup)
    store = opened.files if opened else (move or backup).parent / SHARED
    listed = {extra.name: extra for extra in _read_recordings(recordings)}
    extras = listed | required
    extras |= {name: extra for name, extra in listed.items() if _is_stored(extra, store)}
    targets = {name: _target(settings, name) for name in extras}
    damaged = [name for name, target in targets.items() if target is None]
    is_complete = not damaged
    try:
        lacking = [name for name, target in targets.items() if target and not target.exists()]
        sizes = {name: extras[name].size for name in lacking if name in required}
        spare = sum(sizes.values()) + (settings.files_spare_mb << 20)
        if required:
            _require_space(folder, spare)
        room = shutil.disk_usage(folder).free - spare
        for name in sorted(lacking, key=is_video):
            if name not in sizes and extras[name].size <= room and _is_stored(extras[name], store):
                sizes[name] = extras[name].size
                room -= extras[name].size
        damaged += [
            name for name in track(sizes) if not _fetch(extras[name], store, folder / STAGED / name)
        ]
    except OSError as error:
        raise BackupWriteError(folder.parent, error) from error
    missing = tuple(name for name in lacking if name not in sizes)
    is_complete = is_complete and all(_is_stored(extras[name], store) for name in damaged)
    return Staged(len(extras) - len(damaged) - len(missing), damaged, is_complete, missing)


def find_missing(backup: Path, original: Path) -> list[str]:
    """Name the listed files that are gone or cut short, without reading any.

    `backup` is what `unpacked` yields for `original`.
    """
    opened = encrypted_backups.opened(backup)
    source = backup if opened else original
    store = opened.files if opened else source.resolve().parent / SHARED
    listed = _read_recordings(backups.sibling_path(source, backups.RECORDINGS))
    # After later backups, a move's recordings may have given way to the record.
    if (move := latest_move(source)) and not listed:
        try:
            listed = _read_list(move)
        except OSError, DecodeError:
            return [_list_path(move).name]
    return [extra.name for extra in listed if extra.digest and not _is_stored(extra, store)]


def has_list(backup: Path) -> bool:
    recordings = backups.sibling_path(backup.resolve(), backups.RECORDINGS)
    return recordings.is_file() or latest_move(backup) is not None


def is_video(name: str) -> bool:
    """Return whether a recording is video, which takes forty times the room of sound."""
    return name.endswith(".webm")


def _read_recordings(file: Path) -> list[Extra]:
    """Return an encrypted backup's list of recordings, which decrypting it has verified."""
    return _decode_list(file) if file.is_file() else []


def install(folder: Path, settings: Settings) -> None:
    """Put staged files in place. It replaces none, and can be repeated after a power cut."""
    changed: set[Path] = set()
    for name, file in files_below(folder / STAGED).items():
        target = _target(settings, name)
        if target and not target.exists():
            target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            _move(file, target)
            changed.update(target.parents[: len(Path(name).parts)])
    backups.sync_to_disk(changed)


def _places(settings: Settings) -> dict[str, Path]:
    """Return the folders and files that count as extras, by the name under which they are listed.

    The rest of a data folder is in every backup, is made again, or belongs to the machine.
    """
    return {"recordings": settings.recordings_dir, PENDING_FILE: settings.data_dir / PENDING_FILE}


def _target(settings: Settings, name: str) -> Path | None:
    """Return where a listed file belongs, or None if its name leads outside `_places`.

    The list comes from a removable disk, so it is not trusted.
    """
    first, *rest = name.split("/")
    place = _places(settings).get(first)
    if place is None or "\0" in name or {"", ".", ".."} & set(rest):
        return None
    if first == PENDING_FILE:  # a single file, with nothing below it
        return None if rest else place
    return place.joinpath(*rest) if rest else None


def _find_files(settings: Settings) -> dict[str, Path]:
    found = {}
    for name, place in _places(settings).items():
        if place.is_file():
            found[name] = place
        found |= {f"{name}/{below}": file for below, file in files_below(place).items()}
    return found


def files_below(folder: Path) -> dict[str, Path]:
    """Return the regular files by relative name. A folder that can't be read is an error."""
    found = {}
    try:
        entries = sorted(folder.iterdir())
    except FileNotFoundError, NotADirectoryError:
        return {}
    for entry in entries:
        if entry.is_symlink() or entry.name == "lost+found":
            continue
        if entry.is_file():
            found[entry.name] = entry
        found |= {f"{entry.name}/{name}": file for name, file in files_below(entry).items()}
    return found


def _list_path(backup: Path) -> Path:
    return backups.sibling_path(backup.resolve(), backups.EXTRAS)


def _is_move(backup: Path) -> bool:
    return _list_path(backup).is_file()


def _read_list(backup: Path) -> list[Extra]:
    return _decode_list(_list_path(backup))


def _decode_list(file: Path) -> list[Extra]:
    return json.decode(file.read_text("utf-8", "replace"), type=list[Extra])


def track(sizes: dict[str, int]) -> Iterator[str]:
    """Yield each file's name, and report progress in megabytes.

    Each file is a step, so that a cancelled job ends at the next one.
    """
    done = 0
    total = sum(sizes.values())
    for name, size in sizes.items():
        with progress.step("cli.backup_step_extras") as step:
            step.update(done >> 20, total >> 20)
            yield name
        done += size


def _require_space(folder: Path, size: int) -> None:
    if shutil.disk_usage(folder).free < size:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))


def _digest(file: Path) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


def _size(file: Path) -> int:
    with suppress(FileNotFoundError):
        return file.stat().st_size
    return 0


def _store(name: str, source: Path, store: Path) -> Extra | None:
    """Copy a file into the store as far as it is written, verify it, and return its entry.

    Return None if it was deleted meanwhile.
    """
    for _ in range(2):  # it may be replaced just now
        try:
            extra = _describe(name, source)
            target = store / extra.digest
            if _is_intact(target, extra):
                return extra
            shutil.copyfile(source, target)
        except FileNotFoundError:
            if source.exists():
                raise
            return None
        os.truncate(target, extra.size)  # it may have grown
        backups.sync_to_disk([target])
        if _is_intact(target, extra):
            return extra
    raise BackupMismatch(store.parent)


def _describe(name: str, file: Path) -> Extra:
    with file.open("rb") as stream:
        digest = hashlib.file_digest(stream, "sha256").hexdigest()
        return Extra(name, digest, stream.tell(), max(os.fstat(stream.fileno()).st_mtime_ns, 0))


def _is_intact(file: Path, extra: Extra) -> bool:
    with suppress(OSError):
        return _has_size(file, extra.size) and _digest(file) == extra.digest
    return False


def _has_size(file: Path, size: int) -> bool:
    return file.is_file() and file.stat().st_size == size


def _is_stored(extra: Extra, store: Path | EncryptedFiles) -> bool:
    """Return whether the store has a file of this digest and size, without reading it."""
    if isinstance(store, Path):
        return _has_size(store / extra.digest, extra.size)
    return bool(extra.digest) and store.has(extra.digest, extra.size)


def _fetch(extra: Extra, store: Path | EncryptedFiles, target: Path) -> bool:
    """Copy a file and return whether it is intact. Only a lack of space is raised."""
    try:
        if _is_stored(extra, store):
            target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            _copy_out(extra, store, target)
            os.utime(target, ns=(extra.modified_ns, extra.modified_ns))
            backups.sync_to_disk([target])
    except OSError as error:
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            raise
    if _is_intact(target, extra):
        return True
    backups.remove(target)
    return False


def _copy_out(extra: Extra, store: Path | EncryptedFiles, target: Path) -> None:
    if isinstance(store, Path):
        shutil.copyfile(store / extra.digest, target)
        return
    with target.open("wb") as stream:
        stream.writelines(store.read(extra.digest))


def _move(file: Path, target: Path) -> None:
    """Move a file into place, also across disks, so that it never appears half written."""
    try:
        file.rename(target)
    except OSError as error:
        if error.errno != errno.EXDEV:
            raise
        part = target.with_name(target.name + backups.PART)  # recordings may have their own disk
        with atomic.writing(target, sync=False, temporary=part):
            shutil.copy2(file, part)
            backups.sync_to_disk([part])
