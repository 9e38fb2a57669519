"""What the people who look after the hall's machine can ask of it by typing."""

import os
from argparse import ArgumentParser, _SubParsersAction
from collections.abc import Callable
from pathlib import Path
from typing import Any, Self

from hub import settings
from hub.catalogue import terminal_language, text
from hub.catalogue.errors import describe_os_error
from hub.settings import Settings

type Subparsers = _SubParsersAction[ArgumentParser]

__all__ = ["DEFAULT_DATA", "CommandError", "TemporaryError", "terminal_language"]

DEFAULT_DATA = Path("data")


class CommandError(Exception):
    """A command that can't go on, with the catalogue's words for why."""

    status = 2  # with which the process ends

    def __init__(self, key: str, **values: object) -> None:
        super().__init__(key)
        self.key = key
        self.values = values

    def told(self, language: str) -> str:
        """Return the sentence; what the system has said is put into the reader's language."""
        said = {
            name: describe_os_error(language, value) if isinstance(value, OSError) else value
            for name, value in self.values.items()
        }
        return text(language, self.key, **said)

    def with_status(self, status: int) -> Self:
        """Return the same with a status of its own, for scripts that must tell causes apart."""
        self.status = status
        return self


class TemporaryError(CommandError):
    """What keeps a command from going on may be over by itself a little later."""


def non_empty(raw_value: str) -> str:
    """Return what was typed; Stopped when it is nothing, as an unset variable leaves it."""
    if not raw_value.strip():
        raise CommandError("cli.empty_argument")
    return raw_value


def path(raw_value: str) -> Path:
    """Return the file or folder that was typed."""
    return Path(non_empty(raw_value))


def load_settings(data: Path, **given: Any) -> Settings:
    """Return a folder's settings, with what was typed; Stopped when they can't be used."""
    try:
        return settings.load(data, **given)
    except settings.BadSettings as wrong:
        shut = wrong.__cause__
        if isinstance(shut, PermissionError) and not os.access(data, os.X_OK, effective_ids=True):
            raise PermissionError(shut.errno, shut.strerror, data) from wrong  # the whole folder
        raise CommandError(
            "cli.bad_settings", reason=wrong.describe(terminal_language())
        ) from wrong


def load_office_settings(data: Path, **given: Any) -> Settings:
    """Like `load_settings`, with what an administrator has stored in the office's database."""
    from office.kit.stored_settings.store import load_stored  # slow to load

    return load_stored(load_settings(data, **given))


def has_record(settings: Settings) -> bool:
    """Say whether there is a record to open, without making one."""
    from db.engine import LIVE_FILE  # slow to load, and not every command needs it

    return bool(settings.database_url) or (settings.data_dir / LIVE_FILE).exists()


def plain_parser(
    subparsers: Subparsers, name: str, run: Callable[..., int], about: str = ""
) -> ArgumentParser:
    """The parser of one command that needs no folder; `about` is a key other than its name's."""
    about = text(terminal_language(), about or f"cli.{name}")
    parser = subparsers.add_parser(name, help=about, description=about)
    parser.set_defaults(run=run)
    return parser


def command_parser(
    subparsers: Subparsers,
    name: str,
    run: Callable[..., int],
    data: Path = DEFAULT_DATA,
    about: str = "",
) -> ArgumentParser:
    """The parser of one command with the options all commands share."""
    from nghitruong.cli.ownership import (
        with_ownership_fix,  # which says what it has to say as all commands do
    )

    language = terminal_language()
    parser = plain_parser(subparsers, name, with_ownership_fix(run), about)
    data_help = text(language, "cli.data", default=data)
    parser.add_argument("--data", type=path, default=data, metavar="DIR", help=data_help)
    parser.add_argument("--json", action="store_true", help=text(language, "cli.as_json"))
    return parser
