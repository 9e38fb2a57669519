"""Takes the certificates of the authorities trusted for signatures into a backup, and back."""

from collections.abc import Iterable
from pathlib import Path

from hub.catalogue import terminal_language, text
from hub.record import backups
from hub.record.backup_writer import BackupWriteError
from hub.settings import Settings

OPEN_FILE, OPEN_FOLDER = 0o644, 0o755  # they are public, and root may restore them for the hub


def back_up_trusted(settings: Settings, copy: Path) -> None:
    """Write the trusted certificates into one file beside a backup.

    Nothing else is taken from their folder, since a key may lie among them.
    """
    if result := _read(settings.signing_roots_dir.glob("*")):
        file = backups.sibling_path(copy, backups.TRUSTED)
        try:
            file.write_bytes(b"".join(result.values()))
            backups.sync_to_disk([file])
        except OSError as failure:
            raise BackupWriteError(copy.parent, failure) from failure


def restore_trusted(settings: Settings, copy: Path, original: Path | None = None) -> str:
    """Restore a backup's certificates into a folder that has none, and return a message.

    A folder that has any is left alone, since the others may have been removed on purpose. The
    message is empty if none is missing. `original` is the backup that `copy` was unpacked from.
    """
    folder, file = settings.signing_roots_dir, backups.sibling_path(copy.resolve(), backups.TRUSTED)
    saved, present = _read([file, *copy.glob("trusted/*")]), _read(folder.glob("*"))
    if not (lacking := saved.keys() - present.keys()):
        return ""
    message = "cli.trusted_differ" if present else _write(folder, saved)
    facts = {"count": len(lacking), "folder": folder, "source": file if file.exists() else copy}
    if original not in (None, copy):
        facts["source"] = original
    return text(terminal_language(), message, **facts)


def _write(folder: Path, certificates: dict[str, bytes]) -> str:
    try:
        if not folder.is_dir():
            folder.mkdir(parents=True)
            folder.chmod(OPEN_FOLDER)
        for name, content in certificates.items():
            (folder / name).write_bytes(content)
            (folder / name).chmod(OPEN_FILE)
    except OSError:
        return "cli.trusted_not_written"
    return "cli.trusted_restored"


def _read(files: Iterable[Path]) -> dict[str, bytes]:
    """Return the certificates in these files, each by the name of its own file."""
    if not (existing := sorted(file for file in files if file.is_file())):
        return {}
    from office.papers.signing.pdf.certificates import as_files

    return as_files(existing)
