"""Prints the petitions that are most like a text."""

import json
import sys
from argparse import Namespace
from typing import TYPE_CHECKING, Any

from hub import progress
from hub.catalogue import text
from hub.settings import Settings
from nghitruong.cli import CommandError, Subparsers, load_office_settings, terminal_language
from nghitruong.cli.petitions import act_parser

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from office.casework.petitions.likeness.suggestions import Suggestion


def add_parser(acts: Subparsers) -> None:
    parser, language = act_parser(acts, "similar", run), terminal_language()
    parser.add_argument("text", metavar="TEXT", help=text(language, "cli.petitions_similar_text"))
    about = text(language, "cli.petitions_similar_place")
    parser.add_argument("--place", metavar="NAME", default="", help=about)


def run(arguments: Namespace) -> int:
    from db.engine import OFFICE_FILE
    from office.kit.database.engine import open_office
    from office.kit.tabular.cells import tidy

    if not (query := tidy(arguments.text)):
        raise CommandError("cli.petitions_similar_empty")
    settings = load_office_settings(arguments.data)
    if not settings.database_url and not (settings.data_dir / OFFICE_FILE).exists():
        raise CommandError("cli.no_record", data=settings.data_dir)
    office = open_office(settings.data_dir, settings.database_url)
    try:
        found = [_as_json(it) for it in _search(office, settings, query, arguments.place)]
    finally:
        office.dispose()
    if arguments.json:
        print(json.dumps(found, ensure_ascii=False))
    else:
        nothing = text(terminal_language(), "cli.petitions_similar_none")
        print("\n\n".join(map(_as_text, found)) or nothing)
    return 0


def _search(office: Engine, settings: Settings, query: str, place: str) -> list[Suggestion]:
    from office.casework.petitions.likeness import meaning
    from office.casework.petitions.likeness.suggestions import suggest
    from office.text.ml_models.processor import processor_is_too_old
    from office.text.similarity.process import ModelUnavailable

    try:
        meaning.index_missing(office, settings)
    except ModelUnavailable:
        cause = "failed" if meaning.has_model(settings) else "missing"
        key = f"cli.petitions_similar_model_{cause}"
        key = "ml_models.old_processor" if processor_is_too_old() else key
        print(text(terminal_language(), key), file=sys.stderr)
    with progress.step("progress.petition_search"), office.connect() as connection:
        return suggest(connection, settings, query, place=place, patient=True)


def _as_json(found: Suggestion) -> dict[str, Any]:
    return {
        "text": found.row.text,
        "score": round(found.score, 3),
        "likely": found.likely,
        **{name: getattr(found.row, name) for name in ("code", "reference", "place")},
        "received": found.row.received.isoformat(),
        "reason": found.reason.format(terminal_language()),
        "answer": (found.answer.text or found.answer.notation) if found.answer else None,
    }


def _as_text(found: dict[str, Any]) -> str:
    heading = f"{found['score']:.2f}  {found['code']}  {found['place']}"
    if not found["likely"]:
        heading += f"  ({text(terminal_language(), 'likeness.weak')})"
    lines = [heading, found["text"], found["reason"]]
    if found["answer"]:
        lines.append(f"{text(terminal_language(), 'likeness.earlier_answer')}: {found['answer']}")
    return "\n      ".join(lines)
