"""Keep the newest backup whole, and the earlier ones as blocks that they share.

A new backup's blocks are stored at once, and its manifest lies beside it. When a newer backup is
complete, one rename puts the manifest in place of the content. A backup without a manifest, as
earlier versions wrote it, is left alone.
"""

import errno
import os
import zlib
from collections.abc import Iterator, Set
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from msgspec import DecodeError, json

from db.engine import LIVE_FILE
from hub import progress
from hub.auth.keys import Key
from hub.locks import wait_for_lock
from hub.record import backups, encrypted_backups
from hub.record.backup_writer import BackupWriteError
from hub.record.backups import DUMP, MANIFEST, MANIFEST_BEGINS, SHARED_FILES, sibling_path
from hub.record.blocks import BlockStore, MissingBlock, Tree, split_lines, split_pages
from hub.record.encrypted_backups import CONTENT
from hub.record.replay import VerificationError

Manifest = dict[str, Tree]

SIDECARS = (backups.FILES, backups.TRUSTED)
LOCK_SECONDS = 600.0
LOCK_POLL_SECONDS = 0.1


class Packed(NamedTuple):
    damaged: list[Path]  # backups that can no longer be restored
    files: set[str]  # digests of the office's files that the others need


@contextmanager
def lock_backups(folder: Path, *, shared: bool = False) -> Iterator[None]:
    """Keep packing and pruning apart from each other and from readers, or raise TimeoutError."""
    descriptor = os.open(folder / SHARED_FILES, os.O_RDONLY)
    try:
        if not wait_for_lock(
            descriptor, LOCK_SECONDS, poll_seconds=LOCK_POLL_SECONDS, shared=shared
        ):
            raise TimeoutError(errno.EBUSY, os.strerror(errno.EBUSY), str(folder))
        yield
    finally:
        os.close(descriptor)


def pack_backups(taken: Path, foreign: Set[Path] = frozenset()) -> Packed:
    """Store a new backup's blocks, shrink the earlier ones, and drop the blocks that none needs.

    The `foreign` backups of another installation stay as they are, and keep their blocks.
    """
    folder = taken.parent
    store = BlockStore(folder / SHARED_FILES)
    if not backups.is_encrypted(taken):
        pending = sibling_path(taken, MANIFEST)
        pending.write_bytes(_encode(_store(store, taken)))
        backups.sync_to_disk([pending, folder])
    own = [backup.path for backup in backups.complete_backups(folder) if backup.path not in foreign]
    whole = {taken, *own[-1:], *(path for path in foreign if not backups.is_packed(path))}
    manifests = {}
    for backup in sorted(folder.iterdir()):
        if backup not in whole | foreign and backups.made_at(backup):
            _shrink(store, backup)
        if backups.is_packed(backup) or backup in whole:  # a renamed backup keeps its blocks too
            manifests[backup] = _read_manifest(backup)
    seen: dict[Tree, bool] = {}
    incomplete = [path for path in manifests if not _is_intact(store, manifests[path], seen)]
    if damaged := [path for path in incomplete if path not in whole]:
        return Packed(damaged, set())  # what they need is unknown, and the disk may recover
    listings: dict[Tree, bool] = {}
    for manifest in manifests.values():
        if backups.FILES in manifest:
            store.check(manifest[backups.FILES], listings)
    leaves = (tree for tree, intact in listings.items() if intact and not tree.depth)
    files = {name for leaf in leaves for name in b"".join(store.read(leaf)).decode().split()}
    store.keep_only({tree.digest for tree in seen})
    return Packed([], files)


@contextmanager
def unpacked(backup: Path, key: Key | None = None, *, repair: bool = False) -> Iterator[Path]:
    """Yield a backup as it was written. It is neither packed nor pruned meanwhile.

    An encrypted one needs its installation's `key`. With `repair`, a whole one with a damaged page
    is read from its blocks.
    """
    folder = backup.resolve().parent
    with ExitStack() as stack:
        if (folder / SHARED_FILES).is_dir():
            stack.enter_context(lock_backups(folder, shared=True))
        is_encrypted = backups.is_encrypted(backup)
        if not (is_encrypted or backups.is_packed(backup) or (repair and _can_repair(backup))):
            yield backup
            return
        if not (folder / (backups.ENCRYPTED_FILES if is_encrypted else SHARED_FILES)).is_dir():
            raise VerificationError(0, "blocks_folder")
        scratch = Path(stack.enter_context(TemporaryDirectory(prefix="nghitruong-")))
        try:
            if not is_encrypted:
                copy = _unpack(backup.resolve(), scratch)
            elif source := encrypted_backups.folder_of(backup, key):
                copy = stack.enter_context(source.decrypted(backup.resolve(), scratch))
            else:
                raise VerificationError(0, "encrypted_backup")
        except MissingBlock as error:
            raise VerificationError(0, "blocks") from error
        except OSError as error:
            raise BackupWriteError(scratch.parent, error) from error
        yield copy


def repaired_parts(backup: Path, copy: Path) -> list[str]:
    """Name what `unpacked` has read from a second copy, while it is yielding `copy`."""
    if opened := encrypted_backups.opened(copy):
        return opened.repaired_parts
    return [backup.name] if copy != backup and not backups.is_packed(backup) else []


def _can_repair(backup: Path) -> bool:
    """Return whether exactly one page differs. More may be work that was done in it."""
    manifest = _read_manifest(backup)
    if not manifest:
        return False
    store = BlockStore(backup.resolve().parent / SHARED_FILES)
    files = {name: file for name, file in _parts(backup).items() if name in manifest}
    with suppress(MissingBlock, OSError):
        return sum(_count_changes(files[name], store.read(manifest[name])) for name in files) == 1
    return False


def _count_changes(file: Path, blocks: Iterator[bytes]) -> int:
    """Count the blocks in which a file differs. A longer file counts as more than one."""
    with file.open("rb") as stream:
        changed = sum(block != stream.read(len(block)) for block in blocks)
        return changed + 2 * len(stream.read(1))


def unpack_record(store: BlockStore, backup: Path, scratch: Path) -> Path:
    """Write only a packed backup's live tables, and return their folder or dump."""
    name = LIVE_FILE if backup.is_dir() else DUMP
    tree = _read_manifest(backup).get(name)
    if tree is None:
        raise MissingBlock
    with (scratch / name).open("xb") as stream:
        stream.writelines(store.read(tree))
    return scratch if backup.is_dir() else scratch / name


def _unpack(backup: Path, scratch: Path) -> Path:
    manifest = _read_manifest(backup)
    if not manifest:
        raise MissingBlock
    store = BlockStore(backup.parent / SHARED_FILES)
    copy = scratch / backup.name
    if backup.is_dir():
        copy.mkdir()
    for name, file in _parts(copy).items():
        if name in manifest:
            with progress.step("cli.backup_step_unpack"), file.open("xb") as stream:
                stream.writelines(store.read(manifest[name]))
    for shared in (backup.parent / SHARED_FILES, sibling_path(backup, backups.OFFICE)):
        (scratch / shared.name).symlink_to(shared)
    return copy


def _parts(backup: Path) -> dict[str, Path]:
    """Return the files that a whole backup may have, by their names in a manifest."""
    content = {name: backup / name for name in CONTENT} if backup.is_dir() else {DUMP: backup}
    return content | {end: sibling_path(backup, end) for end in SIDECARS}


def _store(store: BlockStore, backup: Path) -> Manifest:
    manifest = {}
    for name, file in progress.track("cli.backup_step_pack", _parts(backup).items()):
        split = split_pages if name in CONTENT else split_lines
        if file.is_file():
            with file.open("rb") as stream:
                manifest[name] = store.add(split(stream))
    store.flush()
    return manifest


def _shrink(store: BlockStore, backup: Path) -> None:
    if not backups.is_packed(backup):
        if not _can_shrink(store, backup):
            return
        target = backups.manifest_path(backup)
        sibling_path(backup, MANIFEST).replace(target)
        backups.sync_to_disk([target.parent, backup.parent])
    for name, file in _parts(backup).items():  # also after an interrupted run
        if name != DUMP and os.access(file, os.F_OK) and name in _read_manifest(backup):
            file.unlink(missing_ok=True)


def _can_shrink(store: BlockStore, backup: Path) -> bool:
    manifest = _read_manifest(backup)
    # With other files in it, somebody has used the backup as a data folder.
    if not manifest or (backup.is_dir() and {file.name for file in backup.iterdir()} - {*CONTENT}):
        return False
    return _is_intact(store, manifest, {}) or _store(store, backup) == manifest


def _is_intact(store: BlockStore, manifest: Manifest, seen: dict[Tree, bool]) -> bool:
    return bool(manifest) and all(store.check(tree, seen) for tree in manifest.values())


def _encode(manifest: Manifest) -> bytes:
    body = json.encode(manifest)
    return b"%s%08x\n%s" % (MANIFEST_BEGINS, zlib.crc32(body), body)


def _read_manifest(backup: Path) -> Manifest:
    """Return a backup's manifest, which is empty if it is missing or damaged."""
    packed = backups.is_packed(backup)
    file = backups.manifest_path(backup) if packed else sibling_path(backup, MANIFEST)
    try:
        content = file.read_bytes()
        manifest = json.decode(content.partition(b"\n")[2], type=Manifest)
    except OSError, DecodeError, UnicodeDecodeError:
        return {}
    return manifest if _encode(manifest) == content else {}
