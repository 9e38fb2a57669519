"""What a command says of itself: which programme it is, and where a fault ended it."""

import os
import platform
import re
import sys
import tempfile
import time
from contextlib import suppress
from importlib.metadata import version
from pathlib import Path

from hub import logs
from hub.catalogue import text
from nghitruong.cli import terminal_language
from nghitruong.cli.ownership import preserve_ownership

FOLDER = "crashes"
KEPT = 20  # a service that crashes is started again and again


def version_text() -> str:
    """Return which programme this is, and on what it runs."""
    python = f"Python {platform.python_version()}"
    return f"nghitruong {version('nghitruong')} ({python}, {platform.platform()})"


def report_crash(failure: BaseException, data: Path | None = None) -> int:
    """Say that a fault ended the command, and keep where it happened: never what was being said."""
    error, where = logs.exception_fields(failure).values()
    details = "\n".join(
        (version_text(), str(error), *(where if isinstance(where, list) else ()), "")
    )
    language = terminal_language()
    file = _save(details, data)
    if file:
        print(text(language, "cli.crashed", file=file), file=sys.stderr)
    else:
        print(text(language, "cli.crashed_here"), details, sep="\n", file=sys.stderr)
    return os.EX_SOFTWARE


def _save(details: str, data: Path | None) -> Path | None:
    name = f"nghitruong-{time.strftime('%Y%m%d-%H%M%S')}.txt"
    with suppress(OSError):
        if data and _is_data_folder(data):
            with preserve_ownership(data):
                return _save_among_others(details, data.absolute() / FOLDER / name)
    # A service's temporary folder is private and goes with it, also for the service's children.
    if "SYSTEMD_EXEC_PID" not in os.environ:
        with suppress(OSError):
            file = Path(tempfile.gettempdir()) / name
            file.write_text(details, encoding="utf-8")
            return file
    return None


def _is_data_folder(data: Path) -> bool:
    """`verify` also takes a backup for its data, and must not change it."""
    return data.is_dir() and not re.match(r"nghitruong-\d{8}T", data.absolute().name)


def _save_among_others(details: str, file: Path) -> Path:
    file.parent.mkdir(mode=0o700, exist_ok=True)
    for old in sorted(file.parent.glob("nghitruong-*.txt"))[: 1 - KEPT]:
        old.unlink()
    file.write_text(details, encoding="utf-8")
    return file
