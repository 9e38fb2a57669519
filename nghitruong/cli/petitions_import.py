"""Takes in the petitions of a table, without a session or a running hub."""

import json
import sys
from argparse import Namespace
from contextlib import ExitStack
from itertools import batched
from pathlib import Path
from typing import TYPE_CHECKING, Any

from hub import progress
from hub.catalogue import text
from nghitruong.cli import (
    CommandError,
    Subparsers,
    has_record,
    load_office_settings,
    path,
    terminal_language,
)
from nghitruong.cli.petitions import act_parser

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from office.kit.imports.draft import ImportDraft

ROWS_LEFT = 1


def add_parser(acts: Subparsers) -> None:
    parser, language = act_parser(acts, "import", run), terminal_language()
    about = text(language, "cli.petitions_import_file")
    parser.add_argument("file", type=path, metavar="FILE", help=about)


def run(arguments: Namespace) -> int:
    """Store the good rows and name the others; then the status is 1. Run again, it adds nothing."""
    from nghitruong.cli.import_record import ImportRecord
    from office.kit.database.engine import open_office

    settings, content = load_office_settings(arguments.data), _content(arguments.file)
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
        for remark in remarks:
            print(f"{remark['where']}: {remark['text']}", file=sys.stderr)
        print(text(terminal_language(), "cli.petitions_import_done", **counts))
    return ROWS_LEFT if draft.unfinished else 0


def _content(file: Path) -> bytes:
    from office.kit.tabular.limits import FILE_LIMIT

    try:
        with file.open("rb") as opened:
            return opened.read(FILE_LIMIT + 1)
    except OSError as wrong:
        raise CommandError("cli.no_file", file=file, reason=wrong) from wrong


@progress.step("progress.reading")
def _read(office: Engine, file: Path, content: bytes) -> ImportDraft:
    from hub.clock import machine_time
    from office.casework.petitions.importing.importer import reader_of
    from office.kit.imports.draft import ImportDraft
    from office.kit.tabular.isolation import read_in_child
    from office.kit.tabular.messages import format_problem
    from office.kit.tabular.problems import Unreadable

    reader = reader_of(office, terminal_language(), machine_time())
    try:
        draft = read_in_child(reader.read, ImportDraft(name=file.name), content)
    except Unreadable as wrong:
        reason = format_problem(wrong.problem, reader.language)
        raise CommandError("cli.petitions_import_unread", file=file, reason=reason) from wrong
    if not draft.review.rows:
        raise CommandError("cli.petitions_import_no_table", file=file)
    return draft


def _store(office: Engine, draft: ImportDraft) -> int:
    """Write in portions, so that the clerks of a running hub go on saving."""
    from hub.auth.audit import ActingUser
    from hub.clock import machine_time
    from hub.meeting.base import HUB_ACTOR
    from office.casework.petitions.importing.operations import store
    from office.kit.acts.bulk import JOB_BATCH_SIZE
    from office.kit.changes import change

    lines, added = [record.values for record in draft.records.values()], 0
    with progress.step("progress.rows", len(lines)) as step:
        for batch in batched(lines, JOB_BATCH_SIZE, strict=False):
            with change(office, ActingUser(HUB_ACTOR, ""), machine_time()) as tx:
                added += store(tx, batch)
            step.advance(JOB_BATCH_SIZE)
    return added


def _remarks(draft: ImportDraft) -> list[dict[str, Any]]:
    """Return the errors and warnings, each question with its answer, and tables not read."""
    from office.kit.tabular.messages import format_location, format_problem
    from office.kit.tabular.problems import Problem, Severity

    language = terminal_language()
    grave = (problem for problem in draft.problems if problem.severity is not Severity.NOTE)
    told: list[Any] = [
        (problem, problem.severity, format_problem(problem, language)) for problem in grave
    ]
    for question in draft.review.questions:
        taken = text(language, question.choices[0].key, **question.choices[0].values)
        told.append(
            (
                question,
                Severity.WARNING,
                f"{text(language, question.key, **question.values)} → {taken}",
            )
        )
    for table in draft.review.tables:
        if table.why and table.count and any(column.heading for column in table.columns):
            whole = text(language, "office.preview.whole_table", count=table.count)
            at = Problem(key=table.why, sheet=table.sheet, row=table.row)
            told.append((at, Severity.WARNING, f"{whole}: {text(language, table.why)}"))
    return [
        {
            "row": entry.row,
            "severity": severity,
            "where": format_location(entry, language),
            "text": said,
        }
        for entry, severity, said in told
    ]
