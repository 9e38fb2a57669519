"""Works out published figures: percentages, what was needed, what was decided."""

import sys
from argparse import Namespace
from pathlib import Path

from hub.catalogue import text
from hub.meeting.rules.outcomes import Impossible
from hub.record.published import BadRow, Unreadable, compute_outcomes
from nghitruong.cli import CommandError, Subparsers, non_empty, plain_parser, terminal_language

MAX_BYTES = 32 * 1024 * 1024
STDIN = "-"


def add_parser(subparsers: Subparsers) -> None:
    parser = plain_parser(subparsers, "outcome", run)
    about = text(terminal_language(), "cli.outcome_file")
    parser.add_argument("file", type=non_empty, metavar="FILE", help=about)


def run(arguments: Namespace) -> int:
    """Write the list with what each row comes to, or nothing but which row can't be."""
    try:
        result = compute_outcomes(read_input(arguments.file))
    except Unreadable as wrong:
        problem = text(terminal_language(), f"rules.unreadable.{wrong.reason}")
        raise CommandError("cli.outcome_unreadable", file=arguments.file, reason=problem) from wrong
    except BadRow as bad:
        problem = format_error(bad.problem)
        raise CommandError("cli.outcome_row", row=bad.row, problem=problem) from bad
    sys.stdout.buffer.write(result)
    return 0


def read_input(named: str) -> bytes:
    """Return what stands in the file or comes in on standard input; one too large is refused."""
    try:
        if named == STDIN:
            content = sys.stdin.buffer.read(MAX_BYTES + 1)
        else:
            with Path(named).open("rb") as opened:
                content = opened.read(MAX_BYTES + 1)
    except OSError as wrong:
        raise CommandError("cli.no_file", file=named, reason=wrong) from wrong
    if len(content) > MAX_BYTES:
        raise Unreadable("too_large")
    return content


def format_error(problem: Impossible) -> str:
    """Return why figures can't be, by the names they have in the file."""
    content = text(terminal_language(), f"rules.impossible.{problem.reason}", **problem.values)
    return f"{problem.field}: {content}" if problem.field else content
