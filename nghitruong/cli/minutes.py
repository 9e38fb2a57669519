"""Writes a session's minutes and annexes into a folder, whether or not a hub is serving."""

import os
import tempfile
from argparse import Namespace
from pathlib import Path

import msgspec

from hub import progress
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_office_settings,
    path,
    terminal_language,
)
from nghitruong.cli.export import FOR_US, audit_export, select_session_in
from nghitruong.cli.verify import place_of
from office.kit.priority import lower_priority

UNFIT = 1  # as `verify` and `export` end


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "minutes", run), terminal_language()
    session, out = text(language, "cli.minutes_session"), text(language, "cli.minutes_out")
    parser.add_argument("session", type=int, metavar="SESSION", help=session)
    parser.add_argument("--out", type=path, required=True, metavar="DIR", help=out)


def run(arguments: Namespace) -> int:
    """Only the open part is written. Files of the same names are replaced, each as a whole."""
    number = select_session_in(place_of(arguments.data), arguments.session)
    lower_priority()
    try:
        head, files = _made(load_office_settings(arguments.data), number)
    except UserError as error:
        stopped = CommandError(error.reason, **error.values)
        raise stopped.with_status(UNFIT) if error.reason == "record.unfit" else stopped from error
    try:
        _put(arguments, number, head, files)
    except OSError as wrong:
        raise CommandError("cli.not_written", file=arguments.out, reason=wrong) from wrong
    if arguments.json:
        print(msgspec.json.encode({"session": number, "head": head, "files": [*files]}).decode())
    else:
        message = text(
            terminal_language(), "cli.minutes_written", count=len(files), folder=arguments.out
        )
        print(*files, message, sep="\n")
    return 0


@progress.step("progress.minutes")
def _made(settings: Settings, number: int) -> tuple[str, dict[str, bytes]]:
    from office.decisions.record.annexes import annex_files
    from office.decisions.record.loader import account_in
    from office.decisions.record.minutes.files import minutes_files
    from office.kit.council.profile import call_with_profile
    from office.kit.council.store import load_profile
    from office.kit.database.engine import open_office

    office = open_office(settings.data_dir, settings.database_url)
    try:
        account = account_in(settings, office, number)
        if account.host:
            page = f"/office/meetings/{number}"
            raise CommandError("cli.minutes_of_body", session=number, page=page)
        profile = load_profile(office)
        files = call_with_profile(profile, minutes_files, settings, office, number, account)
    finally:
        office.dispose()
    annexes = progress.track("progress.minutes", annex_files(account, settings.language))
    return account.export.head.digest, files | call_with_profile(profile, lambda: dict(annexes))


def _put(arguments: Namespace, number: int, head: str, files: dict[str, bytes]) -> None:
    """No file gets its name before the export is on record."""
    arguments.out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=arguments.out, prefix=".") as unfinished:
        for place, content in enumerate(files.values()):
            with open(Path(unfinished, str(place)), "wb") as opened:
                os.fchmod(opened.fileno(), FOR_US)
                opened.write(content)
        audit_export(arguments, number, minutes=True, head=head)
        for place, name in enumerate(files):
            (arguments.out / name).parent.mkdir(exist_ok=True)
            Path(unfinished, str(place)).replace(arguments.out / name)
