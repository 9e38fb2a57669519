"""Writes a session's minutes and annexes into a folder, whether or not a hub is serving."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.export import FOR_US, chosen, note_given_out
from hub.cli.verify import place_of
from hub.meeting.base import Refused
from hub.record.folder import sessions
from office.kit.priority import lower_priority

if TYPE_CHECKING:
    from argparse import Namespace

    from hub.cli import Subparsers
    from hub.settings import Settings

UNFIT = 1  # as `verify` and `export` end


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "minutes", run), spoken_language()
    session, out = text(language, "cli.minutes_session"), text(language, "cli.minutes_out")
    parser.add_argument("session", type=int, metavar="SESSION", help=session)
    parser.add_argument("--out", type=path, required=True, metavar="DIR", help=out)


def run(arguments: Namespace) -> int:
    """Only the open part is written. Files of the same names are replaced, each as a whole."""
    number = chosen(sessions(place_of(arguments.data)), arguments.session)
    lower_priority()
    try:
        head, files = _made(settings_in(arguments.data), number)
    except Refused as refusal:
        stopped = Stopped(refusal.reason, **refusal.values)
        raise stopped.ending(UNFIT) if refusal.reason == "record.unfit" else stopped from refusal
    try:
        _put(arguments, number, head, files)
    except OSError as wrong:
        raise Stopped("cli.not_written", file=arguments.out, reason=wrong) from wrong
    if arguments.json:
        print(msgspec.json.encode({"session": number, "head": head, "files": [*files]}).decode())
    else:
        told = text(
            spoken_language(), "cli.minutes_written", count=len(files), folder=arguments.out
        )
        print(*files, told, sep="\n")
    return 0


def _made(settings: Settings, number: int) -> tuple[str, dict[str, bytes]]:
    from office.kit.database.engine import open_office
    from office.record.annexes import annex_files
    from office.record.minutes.files import minutes_files
    from office.record.reading import account_in

    office = open_office(settings.data_dir, settings.database_url)
    try:
        account = account_in(settings, office, number)
        files = minutes_files(settings, office, number, account)
    finally:
        office.dispose()
    return account.export.head.digest, files | dict(annex_files(account, settings.language))


def _put(arguments: Namespace, number: int, head: str, files: dict[str, bytes]) -> None:
    """No file gets its name before the export is on record."""
    arguments.out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=arguments.out, prefix=".") as unfinished:
        for place, content in enumerate(files.values()):
            with open(Path(unfinished, str(place)), "wb") as opened:
                os.fchmod(opened.fileno(), FOR_US)
                opened.write(content)
        note_given_out(arguments, number, minutes=True, head=head)
        for place, name in enumerate(files):
            (arguments.out / name).parent.mkdir(exist_ok=True)
            Path(unfinished, str(place)).replace(arguments.out / name)
