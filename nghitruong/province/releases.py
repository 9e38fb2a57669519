"""The installed versions of the program. They stand side by side, and each council uses one."""

import re
import sys
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from nghitruong.province.settings import ProvinceSettings


class Release(NamedTuple):
    folder: str  # of its virtual environment
    version: str

    def is_newer_than(self, version: str) -> bool:
        return version_key(self.version) > version_key(version)


def release_in(folder: str | Path) -> Release:
    """Return what a folder holds now. The version is empty if that is no installation."""
    found = Path(folder).glob("lib/python*/site-packages/nghitruong-*.dist-info")
    version = next((info.stem.partition("-")[2] for info in found), "")
    with suppress(OSError):  # Debian packages of one version differ by their commit's time
        version = version and Path(folder, "package-version").read_text("utf-8").strip()
    return Release(str(folder), version)


def own_release() -> Release:
    return release_in(Path(sys.prefix).resolve())


def installed(settings: ProvinceSettings) -> list[Release]:
    """Return the releases, the newest first."""
    folders = (settings.folder / settings.releases_at).glob("*/")
    releases = {own_release(), *(release_in(folder.resolve()) for folder in folders)}
    found = sorted(release for release in releases if release.version)
    return sorted(found, key=lambda release: version_key(release.version), reverse=True)


def version_key(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]
