"""Reads the bodies' programmes, and says who keeps each."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.forms.fields import YEARS
from office.kit.rights import Actor, may
from office.kit.rights.tables import Unit, unit
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import format_value
from office.oversight.supervision.permissions import KEEP, PATH
from office.oversight.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.oversight.supervision.year import rules
from office.oversight.supervision.year.rules import Activity, State
from office.oversight.supervision.year.tables import (
    ProgrammeDecision,
    ProgrammeProposal,
    decisions,
    proposals,
)

PROGRAMMES = f"{PATH}/programmes"
OWN = "/my/supervision"


class ProgrammeBody(NamedTuple):
    """A body that has a page for its year of supervision.

    A group of delegates has only reports there and no programme. All single delegates share one.
    """

    kind: str
    unit: int | None = None
    unit_name: str = ""

    @property
    def key(self) -> str:
        return str(self.unit or self.kind)

    @property
    def issuer(self) -> str:
        """Who issues its papers. For the council's programme that is the Standing Committee."""
        return f"{self.kind}:{self.unit}" if self.unit else STANDING_COMMITTEE

    def name(self, language: str) -> str:
        return self.unit_name or text(language, f"supervision.by_{self.kind}")


@dataclass(frozen=True)
class Programme:
    year: int
    body: ProgrammeBody
    proposals: Sequence[ProgrammeProposal]
    decisions: Mapping[int, ProgrammeDecision]  # by round

    @property
    def path(self) -> str:
        return f"{PROGRAMMES}/{self.year}/{self.body.key}"

    @cached_property
    def adopted(self) -> dict[int, ProgrammeDecision]:
        return {number: decision for number, decision in self.decisions.items() if decision.day}

    @property
    def round(self) -> int:
        """The round that accepted proposals now go into."""
        return rules.open_round(self.adopted)

    @cached_property
    def lines(self) -> dict[int, Activity]:
        """The programme's present activities, by their proposals' ids.

        A single delegate's count once they are accepted, without a paper that adopts them.
        """
        rounds = (0,) if self.body.kind == DELEGATE else self.adopted
        return rules.activities_of(self.proposals, rounds)

    @property
    def pending(self) -> list[ProgrammeProposal]:
        """What is accepted, and waits for its paper."""
        return [] if self.body.kind == DELEGATE else self.in_round(self.round)

    @property
    def undecided(self) -> list[ProgrammeProposal]:
        return [proposal for proposal in self.proposals if proposal.state == State.PROPOSED]

    def in_round(self, number: int) -> list[ProgrammeProposal]:
        return [proposal for proposal in self.proposals if proposal.round == number]

    def activity_changed_by(self, proposal: ProgrammeProposal) -> Activity | None:
        """Return the adopted activity that a proposal moves or drops, if there is one."""
        return None if proposal.target is None else self.lines.get(proposal.target)

    def is_for_council(self, number: int) -> bool:
        """Whether a round is adopted by the council's resolution. Its paper only submits it."""
        return self.body.kind == COUNCIL and number == 0

    def subject(self, prefix: str, number: int) -> str:
        return f"{prefix}:{self.year}-{self.body.key}-{number}"

    def agenda_subject(self, number: int) -> str:
        """Return the subject of the item under which the council adopts a round or hears of it."""
        return self.subject("programme", number)

    def citation(self, language: str, number: int = 0) -> str:
        """Return the words that cite a round's paper, or "" if it is not adopted."""
        if not (decision := self.adopted.get(number)):
            return ""
        key = "year.cited_programme" if self.body.unit else "year.cited_resolution"
        return text(language, key, number=decision.notation, day=format_value(decision.day))

    def kept_by(self, actor: Actor) -> bool:
        return may(actor, KEEP, {"unit": self.body.unit})


def load_programmes(connection: Connection, year: int) -> dict[str, Programme]:
    """Return each body's programme for a year, by the body's key, even if it has no proposals."""
    query = select(proposals).filter_by(year=year).order_by(*proposals.c["first_day", "id"])
    proposed = fetch_all(connection, ProgrammeProposal, query)
    decided = fetch_all(connection, ProgrammeDecision, select(decisions).filter_by(year=year))
    used = {row.programme for row in proposed}
    units = select(unit).where(unit.c.kind.in_(("committee", "group")))
    bodies = [
        ProgrammeBody(row.kind, row.id, row.name)
        for row in fetch_all(connection, Unit, units.order_by(unit.c.kind, unit.c.name_order))
        if (row.last_day or date.max).year >= year or str(row.id) in used
    ]
    return {
        body.key: Programme(
            year,
            body,
            [row for row in proposed if row.programme == body.key],
            {row.round: row for row in decided if row.programme == body.key},
        )
        for body in (
            ProgrammeBody(COUNCIL),
            ProgrammeBody(STANDING_COMMITTEE),
            *bodies,
            ProgrammeBody(DELEGATE),
        )
    }


def programme_citation(connection: Connection, supervision: int) -> str:
    """Return the paper that put a supervision into a programme, in Vietnamese, if one did."""
    query = select(proposals).filter_by(supervision=supervision).order_by(proposals.c.id)
    proposal = fetch_first(connection, ProgrammeProposal, query)
    if proposal is None or proposal.round is None:
        return ""
    return load_programmes(connection, proposal.year)[proposal.programme].citation(
        "vi", proposal.round
    )


def find_programme(connection: Connection, year: str, key: str) -> Programme | None:
    number = parse_id(year)
    return load_programmes(connection, number).get(key) if number in YEARS else None


def get_programme(connection: Connection, request: PageRequest) -> Programme:
    return or_404(find_programme(connection, request.path["year"], request.path["body"]))


def find_round(connection: Connection, key: str) -> tuple[Programme, int] | None:
    """Return the programme and the round or month that the key of a `Programme.subject` names.

    Any other spelling of that key gives None, because it would be a second paper.
    """
    year, _, rest = key.partition("-")
    body, _, last = rest.partition("-")
    programme, number = find_programme(connection, year, body), parse_id(last)
    if programme and programme.subject("", number) == f":{key}":
        return programme, number
    return None
