"""The part of `restore` that follows newer data, and says what it has repeated."""

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.exc import DBAPIError

from db.audit import audit
from db.engine import LIVE_FILE, OFFICE_FILE
from hub.auth import keys
from hub.catalogue import text
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.copy import is_folder, without_secret
from office.administration.admin.backups.repeating.newer import DataSource
from office.administration.admin.backups.repeating.staged import CaughtUp


def newer_place(named: str) -> DataSource:
    """Return the folder or database that `--newer` names. A mistyped one must not go unnoticed."""
    place = DataSource(Path(named)) if is_folder(named) else DataSource(Path(os.devnull), named)
    with suppress(DBAPIError):
        if place.database_url:
            with place.connect(LIVE_FILE) as connection:
                connection.execute(select(audit.c.number).limit(1))
        if place.has(LIVE_FILE) or place.has(OFFICE_FILE):
            return place
    raise CommandError("cli.no_record", data=without_secret(named))


def lend_keys(staged: Path, key_files: dict[str, bytes], folders: Iterable[Path]) -> None:
    """Give a staged backup the installation keys at hand, which an erasure needs.

    They are not installed with it.
    """
    files: dict[str, bytes] = {}
    for file in (file for folder in folders for file in folder.glob("keys/installation*.key")):
        with suppress(OSError):
            files[file.name] = file.read_bytes()
    for name, content in (files | key_files).items():
        if name.startswith("installation") and len(content) == keys.TOKEN_BYTES:
            keys.write_private(staged / "keys" / name, content)


def findings_of(caught_up: CaughtUp) -> dict[str, list[str]]:
    """Return what was repeated from newer data, and what was not, as lines for the operator."""
    lines: dict[str, list[str]] = {}
    for finding in caught_up.findings:
        what = text(terminal_language(), finding.kind.label)
        line = f"{what}: {finding.subject}" if finding.subject else what
        lines.setdefault("repeated" if finding.repeated else "not_repeated", []).append(line)
    return lines


def print_caught_up(caught_up: CaughtUp) -> None:
    language = terminal_language()
    for name, lines in findings_of(caught_up).items():
        print(text(language, f"cli.restore_{name}"), *lines, sep="\n  ")
    print(text(language, "cli.restore_waits"))
    if caught_up.new_administrator:
        print(text(language, "cli.restore_new_administrator", login=caught_up.new_administrator))
