"""Who takes which step, which step comes next, and which paper an item lacks."""

from collections.abc import Collection, Mapping
from enum import StrEnum, auto
from typing import NamedTuple

from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from office.documents.access import APPROVERS, KEEPERS
from office.documents.rules import Kind, State


class Standing(StrEnum):
    """Where a version stands: its state, unless something holds it up."""

    WORKING = auto()
    FAILED = auto()
    RETURNED = auto()
    DRAFT = auto()
    SUBMITTED = auto()
    APPROVED = auto()
    ISSUED = auto()
    WITHDRAWN = auto()


class Act(StrEnum):
    """What can be done to many versions at once."""

    SUBMIT = auto()
    APPROVE = auto()
    ISSUE = auto()
    MOVE = auto()


class Next(NamedTuple):
    """An act, and the versions that wait for it."""

    act: Act
    versions: list[int]


UNSENT = (Standing.DRAFT, Standing.SUBMITTED, Standing.APPROVED)
OWN_PAPER = {
    ItemKind.REPORT: Kind.REPORT,
    ItemKind.APPRAISAL_REPORT: Kind.VERIFICATION,
    ItemKind.SUBMISSION: Kind.SUBMISSION,
}


def standing_of(state: str, rendition: str, *, returned: bool) -> Standing:
    if state in (State.ISSUED, State.WITHDRAWN):
        return Standing(state)
    if rendition != "ready":
        return Standing(rendition)
    return Standing.RETURNED if returned and state == State.DRAFT else Standing(state)


def may(roles: frozenset[Role], act: Act) -> bool:
    return bool(roles & (APPROVERS if act is Act.APPROVE else KEEPERS))


def next_act(roles: frozenset[Role], standings: Mapping[int, Standing]) -> Next | None:
    """Return what these versions wait for from this person; what is furthest on comes first."""
    ways = (
        (Act.APPROVE, Standing.SUBMITTED),
        (Act.ISSUE, Standing.APPROVED),
        (Act.ISSUE if roles & APPROVERS else Act.SUBMIT, Standing.DRAFT),
    )
    for act, standing in ways:
        waiting = [version for version, its in standings.items() if its is standing]
        if waiting and may(roles, act):
            return Next(act, waiting)
    return None


def missing_paper(item: ItemKind, filed: Collection[str], *, resolves: bool) -> Kind | None:
    """Return the paper that an item can't do without.

    Programmes present, verify and adopt a draft under separate items, so none needs all of them.
    """
    if resolves:
        return (
            None if {Kind.DRAFT_RESOLUTION, Kind.RESOLUTION} & {*filed} else Kind.DRAFT_RESOLUTION
        )
    return None if filed else OWN_PAPER.get(item)
