"""Asks whoever imports a list who is who, where names leave a doubt."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

from db import journal
from db.glances import telling
from hub.app.listing import sketch_in
from hub.auth import accounts
from hub.catalogue import text
from hub.cli import Stopped, spoken_language
from office.matching.rules import NEW, known_people, matched

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace

    from hub.auth.doors import Doors
    from hub.meeting.session import Plan
    from office.matching.rules import Doubt, Known


def add_answers(parser: ArgumentParser) -> None:
    """Let a script give the answers that a terminal is asked for."""
    for name, shape in (("same", "ROW=ID"), ("new", "ROW")):
        about = text(spoken_language(), f"cli.import_who_{name}")
        parser.add_argument(f"--{name}", action="append", default=[], metavar=shape, help=about)


def with_known_ids(doors: Doors, plan: Plan, arguments: Namespace) -> Plan:
    """Return the plan under the ids its people have here; Stopped while a doubt is left."""
    known = _known(doors)
    answers = dict(pair.partition("=")[::2] for pair in arguments.same)
    answers = {row: id for row, id in answers.items() if id} | dict.fromkeys(arguments.new, NEW)
    match = matched(plan, known, answers)
    if unasked := answers.keys() - {doubt.row for doubt in match.doubts}:
        raise Stopped("cli.import_who_unasked", rows=", ".join(sorted(unasked)))
    for doubt in match.open:
        answers |= _asked(doubt)
    match = matched(plan, known, answers)
    if match.open:
        raise Stopped("cli.import_who_open", count=len(match.open))
    for person, id in match.moved:
        _tell("office.match_id", name=person.name, row=person.id, id=id)
    return match.plan


def _known(doors: Doors) -> list[Known]:
    with doors.engine.connect() as connection:
        latest = sketch_in(telling(connection, max(journal.meetings(connection), default=0)))
    return known_people(accounts.names(doors), [latest] if latest else [])


def _asked(doubt: Doubt) -> dict[str, str]:
    """Tell a doubt; return its answer, unless whoever sits at the terminal gives none."""
    _tell("office.match_who", who=doubt.said)
    choices = {"0": NEW}
    for number, one in enumerate(doubt.among, 1):
        choices[str(number)] = id = one.person.id
        _tell("cli.import_who_is", number=number, who=one.said, row=doubt.row, id=id)
    _tell("cli.import_who_is_new", row=doubt.row)
    if not (sys.stdin and sys.stdin.isatty()):
        # A script that worked goes on working. A new account is the safe side: no card opens it.
        _tell("cli.import_who_taken_new")
        return {doubt.row: NEW}
    while True:
        _tell("cli.import_who_choose")
        typed = sys.stdin.readline()
        if typed.strip() in choices:
            return {doubt.row: choices[typed.strip()]}
        if not typed:
            return {}


def _tell(key: str, **values: object) -> None:
    print(text(spoken_language(), key, **values), file=sys.stderr, flush=True)
