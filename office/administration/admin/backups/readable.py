"""Finds the backups that anybody who got hold of the disk could read."""

from pathlib import Path

from hub.record import backups, installations
from office.administration.admin.backups import extras


def readable_backups(installation: installations.Installation, folder: Path) -> list[Path]:
    """Return an installation's unencrypted backups in a folder.

    If all backups there are encrypted, return instead the shared folders in which deleted ones have
    left readable files.
    """
    found = installations.owners(folder)
    own = [backup.path for backup in installations.backups_of(installation, found)]
    unproven = folder.glob(f"nghitruong-*{backups.UNPROVEN}")
    plain = [path for path in (*own, *unproven) if not backups.is_encrypted(path)]
    if plain or not all(backups.is_encrypted(backup.path) for backup in found):
        return plain
    stores = (folder / backups.SHARED_FILES, folder / extras.SHARED)
    return [store for store in stores if any(path.is_file() for path in store.rglob("*"))]
