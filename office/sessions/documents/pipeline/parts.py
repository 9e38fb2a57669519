"""The Debian programs needed to convert documents, and which of them this machine lacks."""

import os
import shutil
from functools import lru_cache
from pathlib import Path
from time import monotonic

from msgspec import Struct

from office.sessions.documents.pipeline.sandbox import jail_starts

LIBRE_OFFICE = Path("/usr/lib/libreoffice")
APPARMOR_RESTRICTION = Path("/proc/sys/kernel/apparmor_restrict_unprivileged_userns")
LOOK_SECONDS = 60  # a page that names missing parts starts no process more often


class Part(Struct, frozen=True):
    """A program or setting that the pipeline needs.

    `key` is the catalogue key that says what fails without it, and root runs `command` to get it.
    """

    key: str
    command: str


def _package(key: str, name: str) -> Part:
    return Part(key, f"sudo apt-get install --no-install-recommends {name}")


WRITER = _package("pipeline.part_writer", "libreoffice-writer-nogui")
CALC = _package("pipeline.part_calc", "libreoffice-calc-nogui")
IMPRESS = _package("pipeline.part_impress", "libreoffice-impress-nogui")
MATH = _package("pipeline.part_math", "libreoffice-math-nogui")
FONTS = _package("pipeline.part_fonts", "fonts-liberation2")
# The language only recommends the program that reads it.
OCR = _package("pipeline.part_ocr", "tesseract-ocr tesseract-ocr-vie")
JAIL = _package("pipeline.part_jail", "bubblewrap")
NAMESPACES = Part(
    "pipeline.part_namespaces",
    "sudo sysctl kernel.unprivileged_userns_clone=1 user.max_user_namespaces=15000",
)
APPARMOR = Part(
    NAMESPACES.key, "sudo /opt/nghitruong/deploy/allow-jail && sudo systemctl restart nghitruong"
)
CONTAINER = Part("pipeline.part_container", "")  # no command helps
_MODULES = {WRITER: "writer.xcd", CALC: "calc.xcd", IMPRESS: "impress.xcd", MATH: "math.xcd"}


def missing_parts() -> list[Part]:
    """Return the parts that this machine lacks. The answer is cached for up to a minute."""
    return list(_missing(monotonic() // LOOK_SECONDS))


@lru_cache(maxsize=1)
def _missing(_minute: float) -> list[Part]:
    """Return all missing parts. `_minute` only serves as the cache's key."""
    return lacking(WRITER, CALC, IMPRESS, MATH, FONTS, JAIL, NAMESPACES, OCR)


def lacking(*parts: Part) -> list[Part]:
    missing = [part for part in parts if not _is_installed(part)]
    # Podman sets the variable, and so does deploy/Dockerfile.
    if os.environ.get("container") and {JAIL, NAMESPACES}.intersection(missing):  # noqa: SIM112
        return [CONTAINER, *(part for part in missing if part == OCR)]
    return [APPARMOR if part == NAMESPACES and _apparmor_restricts() else part for part in missing]


def _apparmor_restricts() -> bool:
    """Return whether AppArmor forbids unprivileged user namespaces, as it may on Ubuntu."""
    try:
        return APPARMOR_RESTRICTION.read_bytes().strip() == b"1"
    except OSError as failure:
        return isinstance(failure, PermissionError)  # only Ubuntu's kernels have the file


def command_for(parts: list[Part]) -> str:
    return " && ".join(part.command for part in parts)


def _is_installed(part: Part) -> bool:
    """Return whether a part is present. `NAMESPACES` is if the jail starts or bwrap is missing."""
    if part in _MODULES:
        module = LIBRE_OFFICE / "share/.registry" / _MODULES[part]
        return bool(shutil.which("soffice")) and module.exists()
    if part == FONTS:
        return _has_fonts()
    if part == OCR:
        vietnamese = Path("/usr/share/tesseract-ocr").glob("*/tessdata/vie.traineddata")
        return bool(shutil.which("tesseract")) and any(vietnamese)
    if part == JAIL:
        return bool(shutil.which("bwrap"))
    return not shutil.which("bwrap") or jail_starts()  # one cause is named, not two


def _has_fonts() -> bool:
    """Return whether version 2 of the Liberation fonts is installed.

    Version 1 lacks Vietnamese letters, and Debian 13 keeps version 2 in the same folder, so the
    size decides.
    """
    fonts = Path("/usr/share/fonts/truetype").glob("liberation*/LiberationSerif-Regular.ttf")
    return any(font.stat().st_size > 300_000 for font in fonts)
