"""Asks whoever imports a list who is who, where names leave a doubt."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.cli import Stopped, spoken_language
from hub.cli.import_report import tell
from office.session.matching.rules import NEW, matched

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace

    from hub.meeting.sitting.session import Plan
    from office.session.importing.placing import Placed
    from office.session.matching.rules import Doubt, Known


def add_answers(parser: ArgumentParser) -> None:
    """Let a script give the answers that a terminal is asked for."""
    for name, shape in (("same", "ROW=ID"), ("new", "ROW")):
        about = text(spoken_language(), f"cli.import_who_{name}")
        parser.add_argument(f"--{name}", action="append", default=[], metavar=shape, help=about)


def with_known_ids(found: Placed, known: list[Known], arguments: Namespace) -> Plan:
    """Return the plan under the ids its people have here; Stopped while a doubt is left."""
    plan = found.plan
    answers = dict(pair.partition("=")[::2] for pair in arguments.same)
    answers = {row: id for row, id in answers.items() if id} | dict.fromkeys(arguments.new, NEW)
    match = matched(plan, known, answers)
    if unasked := answers.keys() - {doubt.row for doubt in match.doubts}:
        raise Stopped("cli.import_who_unasked", rows=", ".join(sorted(unasked)))
    for doubt in match.open:
        answers |= _asked(doubt, accept=arguments.accept, updating=bool(found.target))
    match = matched(plan, known, answers, match.doubts)
    if match.open:
        raise Stopped("cli.import_who_open", count=len(match.open))
    for person, id in match.moved:
        tell("office.match_id", name=person.name, row=person.id, id=id)
    return match.plan


def _asked(doubt: Doubt, *, accept: bool, updating: bool) -> dict[str, str]:
    """Tell a doubt; return its answer, if there is one."""
    choices = _told(doubt)
    if accept and doubt.likely:
        return {doubt.row: doubt.likely}
    if not accept and sys.stdin and sys.stdin.isatty():
        return _typed(doubt, choices)
    if updating and not accept:
        return {}  # taken as new, they would push somebody with a card off the session's list
    # A script that worked goes on working. A new account is the safe side: no card opens it.
    tell("cli.import_who_taken_new")
    return {doubt.row: NEW}


def _told(doubt: Doubt) -> dict[str, str]:
    """Tell the choices, and return them by what is typed for each."""
    tell("office.match_who", who=doubt.said)
    choices = {"0": NEW}
    for number, one in enumerate(doubt.among, 1):
        choices[str(number)] = id = one.person.id
        tell("cli.import_who_is", number=number, who=one.said, row=doubt.row, id=id)
    tell("cli.import_who_is_new", row=doubt.row)
    tell("cli.import_who_likely", number=list(choices.values()).index(doubt.likely or NEW))
    return choices


def _typed(doubt: Doubt, choices: dict[str, str]) -> dict[str, str]:
    while True:
        tell("cli.import_who_choose")
        typed = sys.stdin.readline()
        if typed.strip() in choices:
            return {doubt.row: choices[typed.strip()]}
        if not typed:
            return {}
