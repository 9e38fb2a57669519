"""Takes in the petitions of a table, without a session or a running hub."""

from __future__ import annotations

import json
import sys
import time
from contextlib import ExitStack
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.cli import Stopped, has_record, path, settings_in, spoken_language
from hub.cli.petitions import act_parser

if TYPE_CHECKING:
    from argparse import Namespace
    from pathlib import Path

    from sqlalchemy import Engine

    from hub.cli import Subparsers
    from office.kit.imports.draft import Draft

ROWS_LEFT = 1


def add_parser(acts: Subparsers) -> None:
    parser, language = act_parser(acts, "import", run), spoken_language()
    about = text(language, "cli.petitions_import_file")
    parser.add_argument("file", type=path, metavar="FILE", help=about)


def run(arguments: Namespace) -> int:
    """Store the good rows and name the others; then the status is 1. Run again, it adds nothing."""
    from hub.cli.import_record import ImportRecord
    from office.kit.database.engine import open_office

    settings, content = settings_in(arguments.data), _content(arguments.file)
    with ExitStack() as closing:
        if not has_record(settings):
            ImportRecord(settings, closing).begin()
        office = open_office(settings.data_dir, settings.database_url)
        closing.callback(office.dispose)
        draft = _read(office, arguments.file, content)
        counts = {"added": _store(office, draft), "known": draft.doubles}
    counts["faulty"], remarks = len(draft.faulty), _remarks(draft)
    if arguments.json:
        print(json.dumps({**counts, "problems": remarks}, ensure_ascii=False))
    else:
        for one in remarks:
            print(f"{one['where']}: {one['text']}", file=sys.stderr)
        print(text(spoken_language(), "cli.petitions_import_done", **counts))
    return ROWS_LEFT if draft.unfinished else 0


def _content(file: Path) -> bytes:
    from office.kit.tables.limits import FILE_LIMIT

    try:
        with file.open("rb") as opened:
            return opened.read(FILE_LIMIT + 1)
    except OSError as wrong:
        raise Stopped("cli.no_file", file=file, reason=wrong) from wrong


def _read(office: Engine, file: Path, content: bytes) -> Draft:
    from hub.clock import machine_time
    from office.kit.imports.draft import Draft
    from office.kit.tables.apart import apart
    from office.kit.tables.problems import Unreadable
    from office.kit.tables.tell import sentence_of
    from office.petitions.importing.importer import reader_of

    reader = reader_of(office, spoken_language(), machine_time())
    try:
        draft = apart(reader.read, Draft(name=file.name), content)
    except Unreadable as wrong:
        reason = sentence_of(wrong.problem, reader.language)
        raise Stopped("cli.petitions_import_unread", file=file, reason=reason) from wrong
    if not draft.review.rows:
        raise Stopped("cli.petitions_import_no_table", file=file)
    return draft


def _store(office: Engine, draft: Draft) -> int:
    """Write in portions, so that the clerks of a running hub go on saving."""
    from hub.auth.audit import By
    from hub.clock import machine_time
    from hub.meeting.base import HUB_ACTOR
    from office.kit.acts.bulk import PAUSE_SECONDS, PORTION
    from office.kit.changes import change
    from office.petitions.importing.storing import store

    lines, added = [it.values for it in draft.records.values()], 0
    for at in range(0, len(lines), PORTION):
        time.sleep(PAUSE_SECONDS if at else 0)
        with change(office, By(HUB_ACTOR, ""), machine_time()) as c:
            added += store(c, lines[at : at + PORTION])
    return added


def _remarks(draft: Draft) -> list[dict[str, Any]]:
    """Return the errors and warnings, each question with its answer, and tables not read."""
    from office.kit.tables.problems import Problem, Severity
    from office.kit.tables.tell import place_of, sentence_of

    language = spoken_language()
    grave = (it for it in draft.problems if it.severity is not Severity.NOTE)
    told: list[Any] = [(it, it.severity, sentence_of(it, language)) for it in grave]
    for it in draft.review.questions:
        taken = text(language, it.choices[0].key, **it.choices[0].values)
        told.append((it, Severity.WARNING, f"{text(language, it.key, **it.values)} → {taken}"))
    for table in draft.review.tables:
        if table.why and table.count and any(it.heading for it in table.columns):
            whole = text(language, "office.preview.whole_table", count=table.count)
            at = Problem(key=table.why, sheet=table.sheet, row=table.row)
            told.append((at, Severity.WARNING, f"{whole}: {text(language, table.why)}"))
    return [
        {"row": it.row, "severity": severity, "where": place_of(it, language), "text": said}
        for it, severity, said in told
    ]
