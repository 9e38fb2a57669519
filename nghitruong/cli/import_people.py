"""Asks whoever imports a list who is who, where names leave a doubt."""

import sys
from argparse import ArgumentParser, Namespace
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.sitting.session import Plan
from nghitruong.cli import CommandError, terminal_language
from nghitruong.cli.import_report import print_message
from office.sessions.session.matching.rules import NEW, Doubt, ExistingPerson, match_people

if TYPE_CHECKING:
    from office.sessions.session.importing.placement import Placement


def add_answers(parser: ArgumentParser) -> None:
    """Let a script give the answers that a terminal is asked for."""
    for name, shape in (("same", "ROW=ID"), ("new", "ROW")):
        about = text(terminal_language(), f"cli.import_who_{name}")
        parser.add_argument(f"--{name}", action="append", default=[], metavar=shape, help=about)


def with_known_ids(
    placement: Placement, existing_persons: list[ExistingPerson], arguments: Namespace
) -> Plan:
    """Return the plan under the ids its people have here; Stopped while a doubt is left."""
    plan, years = placement.plan, placement.birth_years
    answers = dict(pair.partition("=")[::2] for pair in arguments.same)
    answers = {row: id for row, id in answers.items() if id} | dict.fromkeys(arguments.new, NEW)
    match = match_people(plan, existing_persons, answers, years=years)
    if unasked := answers.keys() - {doubt.row for doubt in match.doubts}:
        raise CommandError("cli.import_who_unasked", rows=", ".join(sorted(unasked)))
    for doubt in match.open:
        answers |= _asked(doubt, accept=arguments.accept, updating=bool(placement.target))
    match = match_people(plan, existing_persons, answers, match.doubts, years)
    if match.open:
        raise CommandError("cli.import_who_open", count=len(match.open))
    for person, id in match.moved:
        print_message("office.match_id", name=person.name, row=person.id, id=id)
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
    print_message("cli.import_who_taken_new")
    return {doubt.row: NEW}


def _told(doubt: Doubt) -> dict[str, str]:
    """Tell the choices, and return them by what is typed for each."""
    print_message("office.match_who", who=doubt.said)
    choices = {"0": NEW}
    for number, existing_person in enumerate(doubt.among, 1):
        choices[str(number)] = id = existing_person.person.id
        print_message(
            "cli.import_who_is", number=number, who=existing_person.said, row=doubt.row, id=id
        )
    print_message("cli.import_who_is_new", row=doubt.row)
    if doubt.likely is None:
        print_message("office.match_undecided")
    else:
        print_message("cli.import_who_likely", number=list(choices.values()).index(doubt.likely))
    return choices


def _typed(doubt: Doubt, choices: dict[str, str]) -> dict[str, str]:
    while True:
        print_message("cli.import_who_choose")
        raw_value = sys.stdin.readline()
        if raw_value.strip() in choices:
            return {doubt.row: choices[raw_value.strip()]}
        if not raw_value:
            return {}
