"""Imports, lists and searches the library of acts, whether or not a hub is serving the folder."""

import sys
from argparse import Namespace
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import msgspec

from hub import progress
from hub.catalogue import text
from hub.settings import Settings
from hub.vote_signal import wait_for_vote
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    has_record,
    load_office_settings,
    non_empty,
    path,
    terminal_language,
)
from office.kit.priority import lower_priority

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from office.decisions.library.act_import.folders import Result

SOME_FAILED = 1
NOTHING_FOUND = 1  # as with grep
MAX_ENCODED_BY_SEARCH = 3000  # passages


def add_parser(subparsers: Subparsers) -> None:
    say = partial(text, terminal_language())
    about = say("cli.library")
    group = subparsers.add_parser("library", help=about, description=about)
    commands = group.add_subparsers(dest="act", metavar="ACT", required=True)
    parser = command_parser(commands, "import", run_import, about="cli.library_import")
    parser.add_argument(
        "paths", type=path, nargs="+", metavar="PATH", help=say("cli.library_paths")
    )
    command_parser(commands, "list", run_list, about="cli.library_list")
    parser = command_parser(commands, "search", run_search, about="cli.library_search")
    parser.add_argument(
        "text", type=non_empty, nargs="+", metavar="TEXT", help=say("cli.library_text")
    )


def run_import(arguments: Namespace) -> int:
    """Say what became of each file. Run again, it goes on where it stopped."""
    from nghitruong.cli.import_record import ImportRecord
    from office.sessions.documents.intake.unattended import files_under

    settings = load_office_settings(arguments.data)
    missing = [(entry, str(entry)) for entry in arguments.paths if not entry.exists()]
    if not (files := files_under(arguments.paths)):
        if missing:
            raise CommandError("cli.library_no_path", path=missing[0][1])
        raise CommandError("cli.documents_none")
    # Of two files of one act the first is used, and typed text is more exact than a PDF's.
    files.sort(key=lambda entry: entry[0].suffix.lower() == ".pdf")
    with ExitStack() as closing:
        ImportRecord(settings, closing).begin()
    _tell("cli.documents_implied")
    results = _in_office(settings, partial(_import, [*missing, *files]))
    if arguments.json:
        _print_json(results)
    outcomes = Counter(result.outcome for result in results)
    counts = {name: outcomes[name] for name in ("imported", "duplicate", "skipped", "failed")}
    summary = text(terminal_language(), "cli.library_done", **counts)
    if outcomes["differs"]:
        summary += " " + text(terminal_language(), "cli.library_differs", count=outcomes["differs"])
    print(summary, file=sys.stderr if arguments.json else sys.stdout)
    return SOME_FAILED if counts["failed"] or counts["skipped"] == len(results) else 0


def run_list(arguments: Namespace) -> int:
    from office.decisions.library.listing import list_acts

    acts = _in_office(load_office_settings(arguments.data), list_acts)
    if arguments.json:
        _print_json(acts)
    elif acts:
        print("\n".join(map(_format_act, acts)))
    else:
        _tell("cli.library_empty")
    return 0


def run_search(arguments: Namespace) -> int:
    """Print the best passage first. With --json, nothing found is an empty list and no error."""
    from office.kit.search.rules import is_too_long

    settings, question = load_office_settings(arguments.data), " ".join(arguments.text)
    if is_too_long(question):
        _tell("reader.too_long")
    hits = _in_office(settings, partial(_search, question))
    if arguments.json:
        _print_json(hits)
        return 0
    if not hits:
        raise CommandError("cli.library_nothing").with_status(NOTHING_FOUND)
    if not any(hit["close"] for hit in hits):
        _tell("cli.library_nearest")
    print("\n\n".join(map(_format_hit, hits)))
    return 0


def _in_office(settings: Settings, work: Callable[[Engine, Settings], list[Any]]) -> list[Any]:
    """Run `work` with the council's profile. A folder without data has no acts, and stays empty."""
    from db.engine import OFFICE_FILE
    from hub.errors import UserError
    from office.kit.council.profile import call_with_profile
    from office.kit.council.store import load_profile
    from office.kit.database.engine import open_office

    if not (has_record(settings) or (settings.data_dir / OFFICE_FILE).exists()):
        return []
    office = open_office(settings.data_dir, settings.database_url)
    try:
        return call_with_profile(load_profile(office), work, office, settings)
    except UserError as error:  # the disk is full, or the virus scanner is away
        raise CommandError(error.reason, **error.values) from error
    finally:
        office.dispose()


def _import(files: list[tuple[Path, str]], office: Engine, settings: Settings) -> list[Result]:
    from office.decisions.library.act_import.folders import import_files
    from office.kit.registry import slices

    with progress.step("progress.opening"):
        slices()  # else the first change would load them while it holds the office's write lock
    lower_priority()
    results = []
    for result in import_files(office, settings, files):
        results.append(result)
        if result.message:
            with progress.paused():
                print(f"{result.path}: {result.message}", file=sys.stderr)
    _update_index(office, settings)
    return results


def _search(question: str, office: Engine, settings: Settings) -> list[dict[str, Any]]:
    from office.decisions.library.listing import list_passages

    _update_index(office, settings, MAX_ENCODED_BY_SEARCH)
    with progress.step("progress.library_search"):
        return list_passages(office, settings, question)


def _update_index(office: Engine, settings: Settings, limit: int = sys.maxsize) -> None:
    from office.decisions.library.indexing import index_missing
    from office.decisions.library.search.meaning import count_unencoded, encode_batch
    from office.text.similarity.process import ModelUnavailable

    index_missing(office)
    if (count := count_unencoded(office, settings)) > limit:
        _tell("cli.library_unencoded", count=count)
        return
    try:
        with progress.step("progress.library_vectors", count) as step:
            while count and (encoded := encode_batch(office, settings)):
                step.advance(encoded)
                wait_for_vote(settings.data_dir)
    except ModelUnavailable:
        _tell("cli.petitions_similar_model_failed")


def _format_heading(act: dict[str, Any]) -> str:
    return f"{act['number'] or act['file']}  {act['title']}  [{act['status_label']}]"


def _format_act(act: dict[str, Any]) -> str:
    say = partial(text, terminal_language())
    lines = [_format_heading(act)]
    for relation in act["relations"]:
        note = "" if relation["confirmed"] else say("cli.library_proposed")
        words = relation["kind_label"], relation["part"], relation["number"], note
        lines.append(" ".join(filter(None, words)))
    return "\n    ".join(lines)


def _format_hit(hit: dict[str, Any]) -> str:
    article = hit["article"] and text(terminal_language(), "cli.library_article", n=hit["article"])
    return "\n    ".join(filter(None, (_format_heading(hit), article, hit["snippet"], hit["url"])))


def _print_json(value: object) -> None:
    print(msgspec.json.encode(value).decode())


@progress.paused()
def _tell(key: str, **values: object) -> None:
    print(text(terminal_language(), key, **values), file=sys.stderr, flush=True)
