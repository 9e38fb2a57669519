"""Carries a record from a data folder to a database of several hubs, or back."""

from __future__ import annotations

import json
import sqlite3
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError

from db.engine import LIVE_FILE
from hub.app.record import record_of
from hub.catalogue import text
from hub.cli import Stopped, command_parser, filled, settings_in, spoken_language
from hub.cli.rights import for_their_owner
from hub.cli.trouble import unusable
from hub.cli.verify import office_facts, office_line, told_misfit
from hub.record.folder import Place, sessions
from hub.record.moving import NotMoved, move
from hub.record.replay import Misfit
from hub.record.wholeness import NotReadable
from office.kit.database.backup import copying_office, has_changes, verify_office
from office.kit.database.verify import Verified
from office.kit.files.store import open_store

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator

    from hub.cli import Subparsers
    from hub.settings import Settings

    Opened = tuple[Place, Settings]

SCHEMES = ("postgresql://", "postgres://")


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "copy", run)
    language = spoken_language()
    for name in ("source", "target"):
        parser.add_argument(name, type=filled, help=text(language, f"cli.copy_{name}"))
    parser.add_argument("--session", type=int, metavar="N", help=text(language, "cli.copy_session"))


def run(arguments: Namespace) -> int:
    """Copy while neither place is served; 2 and why, when nothing was copied."""
    if is_folder(arguments.source) and not (Path(arguments.source) / LIVE_FILE).is_file():
        raise Stopped("cli.no_record", data=arguments.source)
    try:
        with place_at(arguments.source) as source, place_at(arguments.target) as target:
            heads, office = carry(source, target, arguments.session)
    except NotMoved as refused:
        raise Stopped(refused.why, **refused.values) from refused
    except Misfit as misfit:
        if misfit.what.startswith("office"):
            return told_misfit(0, misfit, as_json=arguments.json)
        raise Stopped("cli.copy_unsound", event=misfit.number) from misfit
    except (DBAPIError, NotReadable) as broken:
        raise unusable_of(arguments, broken) from broken
    tell(heads, office, as_json=arguments.json)
    return 0


def carry(source: Opened, target: Opened, only: int | None) -> tuple[dict[int, str], Verified]:
    """Copy one session, or all with the office and its files, and prove them at the target."""
    (old, here), (new, there) = source, target
    if only is not None:
        return move(old, new, only), Verified()
    if not is_empty(new, there):
        raise NotMoved("cli.copy_not_empty")
    verify_office(open_store(here), here.data_dir, here.database_url)
    with copying_office(open_store(here), there, here.data_dir, here.database_url):
        heads = move(old, new)
    return heads, verify_office(open_store(there), there.data_dir, there.database_url)


def is_empty(place: Place, chosen: Settings) -> bool:
    """Say whether a place holds neither a session nor office work."""
    return not sessions(place) and not has_changes(chosen.data_dir, chosen.database_url)


def unusable_of(arguments: Namespace, broken: Exception) -> Stopped:
    """Return which of the two places can't be used, and why."""
    of_file = isinstance(broken, DBAPIError) and isinstance(broken.orig, sqlite3.Error)
    places = (arguments.target, arguments.source)
    place = next((one for one in places if is_folder(one) == of_file), arguments.source)
    database = "" if is_folder(place) else place
    return unusable(Path(place), database, broken).ending(Stopped.status)


def is_folder(named: str) -> bool:
    """Say whether a place is a data folder, not the address of a database."""
    if "://" in named and not named.startswith(SCHEMES):
        raise Stopped("cli.database_address")
    return not named.startswith(SCHEMES)


def without_secret(named: str) -> str:
    """Return a place as it may be told: of an address, where it leads and not who goes there."""
    scheme, _, rest = named.rpartition("://")
    return named if is_folder(named) else f"{scheme}://{rest.rpartition('@')[2]}"


@contextmanager
def place_at(named: str) -> Iterator[Opened]:
    """Open a place that nobody else serves meanwhile."""
    with TemporaryDirectory() as nowhere:
        data = Path(named if is_folder(named) else nowhere)
        database = "" if is_folder(named) else named
        chosen = settings_in(data, database_url=database)
        with for_their_owner(data), closing(record_of(chosen)) as record:
            if not record.enter():
                raise Stopped("cli.already_served", data=without_secret(named))
            yield Place(record.engine, data / "keys"), chosen


def tell(heads: dict[int, str], office: Verified, *, as_json: bool) -> None:
    """Print each session's digest, which is the same in both places."""
    if as_json:
        lines = [{"session": number, "head": head} for number, head in heads.items()]
        print(json.dumps({"sessions": lines, **office_facts(office)}))
        return
    for number, head in heads.items():
        print(text(spoken_language(), "cli.copied", session=number, head=head))
    print(office_line(office), end="")
