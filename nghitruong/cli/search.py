"""Searches the documents of all sessions, drafts too."""

import json
import sys
from argparse import Namespace
from typing import Any

from hub.catalogue import text
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    has_record,
    load_settings,
    non_empty,
    terminal_language,
)

NOTHING_FOUND = 1  # as grep ends


def add_parser(subparsers: Subparsers) -> None:
    from office.sessions.documents.rules import Kind

    parser = command_parser(subparsers, "search", run)

    def add(name: str, **more: Any) -> None:
        about = text(terminal_language(), f"cli.search_{name.strip('-')}")
        parser.add_argument(name, help=about, **more)

    add("text", type=non_empty, nargs="+", metavar="TEXT")
    add("--session", type=int, action="append", metavar="N")
    add("--item", default="", metavar="ID")
    add("--kind", default="", choices=[str(kind) for kind in Kind], metavar="KIND")
    add("--body", default="", metavar="NAME")
    add("--from", dest="first_day", default="", metavar="DAY")
    add("--to", dest="last_day", default="", metavar="DAY")


def run(arguments: Namespace) -> int:
    """Print the closest places first. With --json, nothing found is an empty list, no error."""
    settings = load_settings(arguments.data)
    if not has_record(settings):
        raise CommandError("cli.no_record", data=settings.data_dir)
    hits = _hits(settings, arguments)
    if arguments.json:
        print(json.dumps(hits, ensure_ascii=False))
        return 0
    for hit in hits:
        print(text(terminal_language(), "cli.search_hit", **hit))
    if not hits:
        raise CommandError("cli.search_nothing").with_status(NOTHING_FOUND)
    return 0


def _hits(settings: Settings, arguments: Namespace) -> list[dict[str, object]]:
    from office.kit.database.engine import open_office
    from office.kit.search.rules import clean_query, is_too_long, parse, snippet
    from office.sessions.documents.access import KEEPERS, Reader, findable
    from office.sessions.documents.fulltext.results import path_of
    from office.sessions.documents.fulltext.search import find

    if is_too_long(" ".join(arguments.text)):
        print(text(terminal_language(), "reader.too_long"), file=sys.stderr)
    raw_value, origin = clean_query(" ".join(arguments.text)), settings.public_origins[0]
    allowed, filters = findable(Reader(person="", roles=KEEPERS)), _filters(arguments)
    office, query = open_office(settings.data_dir, settings.database_url), parse(raw_value)
    try:
        with office.connect() as connection:
            places = find(connection, query, allowed, filters).places
    finally:
        office.dispose()
    return [
        {"document": place.document, "page": place.page, "title": place.title}
        | {"snippet": snippet(query, place.text), "url": origin + path_of(raw_value, place)}
        for place in places
    ]


def _filters(arguments: Namespace) -> Any:
    from hub.errors import UserError
    from office.sessions.documents.fulltext.results import day_in
    from office.sessions.documents.fulltext.search import Filters

    try:
        first, last = day_in(arguments.first_day), day_in(arguments.last_day)
    except UserError as wrong:
        raise CommandError("cli.search_bad_day") from wrong
    named = {name: getattr(arguments, name) for name in ("item", "kind", "body")}
    sessions = arguments.session and tuple(arguments.session)
    return Filters(sessions=sessions, first_day=first, last_day=last, **named)
