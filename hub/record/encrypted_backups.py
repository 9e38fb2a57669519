"""Write, read and tidy encrypted backups.

Such a backup is a folder with two copies of a sealed manifest, which names its parts' blocks. The
newest backup's parts are also stored whole, so that it survives damage to either form.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from msgspec import Struct, json

from db.engine import LIVE_FILE, OFFICE_FILE
from hub import progress
from hub.auth.keys import Key, write_private
from hub.record import backups
from hub.record.backup_writer import SETTINGS, BackupMismatch
from hub.record.backups import DUMP, ENCRYPTED_FILES, ENCRYPTED_MANIFEST, sibling_path
from hub.record.blocks import MissingBlock, Tree, split_lines, split_pages
from hub.record.encryption import DamagedFile, EncryptedBlocks, EncryptedFiles
from hub.record.replay import VerificationError

CONTENT = (LIVE_FILE, OFFICE_FILE, SETTINGS)
DATABASES = (LIVE_FILE, OFFICE_FILE, DUMP)
SIDECARS = (backups.FILES, backups.TRUSTED, backups.HEADS, backups.EXTRAS, backups.RECORDINGS)
COPIES = ("manifest", "copy")


class Manifest(Struct, frozen=True):
    parts: dict[str, Tree]
    office_head: str = ""


class Part(Enum):
    """How a part of a backup was read."""

    INTACT = auto()
    REPAIRED = auto()  # from its blocks, because its whole copy is damaged
    LOST = auto()


class Opened(NamedTuple):
    """What a decrypted backup has beyond its folder."""

    files: EncryptedFiles
    lost_parts: list[str]
    repaired_parts: list[str]  # one copy is damaged, so the other was read


_opened: dict[Path, Opened] = {}  # in memory, so that no key is left in a temporary folder


def opened(copy: Path) -> Opened | None:
    """Return None unless `copy` is what `EncryptedFolder.decrypted` is yielding."""
    return _opened.get(copy)


def folder_of(backup: Path, key: Key | None) -> EncryptedFolder | None:
    """Return the folder that reads a backup, if this key or one of its spares has encrypted it."""
    known = key.with_fallbacks if key else ()
    folders = (EncryptedFolder(backup.resolve().parent, candidate) for candidate in known)
    return next((folder for folder in folders if folder.holds(backup)), None)


class EncryptedFolder:
    """The backups that one installation key has encrypted in a folder.

    Whoever uses more than `files` and the manifests must hold the folder's lock.
    """

    def __init__(self, folder: Path, key: Key) -> None:
        self._folder = folder
        self._key = Key(key.digest("backups", b""))
        self._root = folder / ENCRYPTED_FILES / self._key.fingerprint
        self.files = EncryptedFiles(self._root, self._key)

    @cached_property
    def _blocks(self) -> EncryptedBlocks:
        return EncryptedBlocks(self._root, self._key)

    def holds(self, backup: Path) -> bool:
        return any(map(os.path.isfile, self._manifest_files(backup)))

    def manifest(self, backup: Path) -> Manifest | None:
        """Return None if both copies are damaged."""
        return next(self._intact_manifests(backup), None)

    def write(self, plain: Path, target: Path) -> None:
        """Encrypt a backup and its sidecar files, with the manifest in `target`. Read it back."""
        self._root.mkdir(mode=0o700, parents=True, exist_ok=True)
        found = {name: file for name, file in _parts(plain).items() if file.is_file()}
        parts = {
            name: self._store(name, found[name])
            for name in progress.track("cli.backup_step_pack", found)
        }
        self._blocks.flush()
        head = sibling_path(plain, backups.OFFICE)
        manifest = Manifest(parts, head.read_text("ascii") if head.exists() else "")
        for file in self._manifest_files(target):
            write_private(file, self._key.seal(json.encode(manifest)))
        backups.sync_to_disk([*self._manifest_files(target), target, *self._root.parents[:2]])
        if [*self._intact_manifests(target)] != [manifest] * len(COPIES):
            raise BackupMismatch(self._folder)

    @contextmanager
    def decrypted(self, backup: Path, scratch: Path) -> Iterator[Path]:
        """Yield a backup as an unencrypted one in `scratch`. Its files stay in `opened`."""
        manifest = self.manifest(backup)
        if manifest is None:
            raise VerificationError(0, "encrypted_part", name=f"{backup.name}/{COPIES[0]}")
        parts = self._earlier_extras(backup) | manifest.parts
        copy = scratch / (backup.name + DUMP if DUMP in parts else backup.name)
        if DUMP not in parts:
            copy.mkdir()
        files = _parts(copy)
        with progress.step("cli.backup_step_unpack"):
            found = {
                name: self.extract(parts[name], files[name]) for name in files if name in parts
            }
        lost = [name for name in found if found[name] is Part.LOST]
        repaired = [files[name].name for name in found if found[name] is Part.REPAIRED]
        if len([*self._intact_manifests(backup)]) < len(COPIES):
            repaired.append(f"{backup.name}/{COPIES[0]}")
        for name in lost:
            if name in DATABASES:
                raise VerificationError(0, "encrypted_part", name=files[name].name)
        if manifest.office_head:
            sibling_path(copy, backups.OFFICE).write_text(manifest.office_head, "ascii")
        _opened[copy] = Opened(self.files, [files[name].name for name in lost], repaired)
        try:
            yield copy
        finally:
            del _opened[copy]

    def extract(self, tree: Tree, file: Path) -> Part:
        """Write a part from whichever of its two forms is intact."""
        try:
            with file.open("wb") as stream:
                stream.writelines(self.files.read(tree.digest.hex()))
            return Part.INTACT
        except FileNotFoundError as error:  # only the newest backup is stored whole
            is_damaged = isinstance(error, DamagedFile)
        with suppress(MissingBlock), file.open("wb") as stream:
            stream.writelines(self._blocks.read(tree))
            return Part.REPAIRED if is_damaged else Part.INTACT
        file.unlink()
        return Part.LOST

    def versions(self, name: str) -> Iterator[bytes]:
        """Yield each different content that a small part has in the backups, the oldest first."""
        manifests = (self.manifest(backup.path) for backup in backups.list_backups(self._folder))
        trees = (each.parts[name] for each in manifests if each and name in each.parts)
        for tree in dict.fromkeys(trees):
            with suppress(MissingBlock):
                yield b"".join(self._blocks.read(tree))

    def drop_unused(self) -> list[Path]:
        """Delete what no backup needs. If any is damaged, return those and delete nothing."""
        own = [path for path in sorted(self._folder.iterdir()) if self.holds(path)]
        manifests = {path: manifest for path in own if (manifest := self.manifest(path))}
        seen: dict[Tree, bool] = {}
        if damaged := [path for path in own if not self._is_intact(manifests.get(path), seen)]:
            return damaged  # what they need is unknown, and the disk may recover
        if any(self._folder.glob(f"nghitruong-*{backups.PART}")):
            return []
        listings: dict[Tree, bool] = {}
        for manifest in manifests.values():
            if backups.FILES in manifest.parts:
                self._blocks.check(manifest.parts[backups.FILES], listings)
        leaves = (b"".join(self._blocks.read(tree)) for tree in listings if not tree.depth)
        needed = {digest for leaf in leaves for digest in leaf.decode().split()}
        for known in (backups.list_backups(self._folder), backups.complete_backups(self._folder)):
            for newest in [backup.path for backup in known if backup.path in manifests][-1:]:
                needed |= {tree.digest.hex() for tree in manifests[newest].parts.values()}
        self.files.keep_only(needed)
        self._blocks.keep_only({tree.digest for tree in seen})
        return []

    def _is_intact(self, manifest: Manifest | None, seen: dict[Tree, bool]) -> bool:
        return manifest is not None and all(
            self._blocks.check(tree, seen) for tree in manifest.parts.values()
        )

    def _store(self, name: str, file: Path) -> Tree:
        with file.open("rb") as stream:
            tree = self._blocks.add((split_pages if name in CONTENT else split_lines)(stream))
            stream.seek(0)
            self.files.put(tree.digest.hex(), stream)
            stream.seek(0)
            if any(
                chunk != stream.read(len(chunk)) for chunk in self.files.read(tree.digest.hex())
            ):
                raise BackupMismatch(self._folder)
        return tree

    def _earlier_extras(self, backup: Path) -> dict[str, Tree]:
        """Return the list of recordings of the last move before this backup.

        Hourly backups may follow a move's, and then bring its recordings.
        """
        paths = [known.path for known in backups.list_backups(self._folder)]
        for path in reversed(paths[: paths.index(backup)] if backup in paths else []):
            manifest = self.manifest(path)
            if manifest and backups.EXTRAS in manifest.parts:
                return {backups.EXTRAS: manifest.parts[backups.EXTRAS]}
        return {}

    def _intact_manifests(self, backup: Path) -> Iterator[Manifest]:
        for file in self._manifest_files(backup):
            with suppress(OSError, ValueError):
                yield json.decode(self._key.unseal(file.read_bytes()), type=Manifest)

    def _manifest_files(self, backup: Path) -> list[Path]:
        return [backup / ENCRYPTED_MANIFEST.format(self._key.fingerprint, end) for end in COPIES]


def _parts(backup: Path) -> dict[str, Path]:
    content = {name: backup / name for name in CONTENT} if backup.is_dir() else {DUMP: backup}
    return content | {end: sibling_path(backup, end) for end in SIDECARS}
