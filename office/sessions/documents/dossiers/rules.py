"""Who takes which step, which step comes next, and which document an item lacks."""

from collections.abc import Collection, Mapping
from enum import StrEnum, auto
from typing import NamedTuple

from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from office.sessions.documents.access import APPROVERS, KEEPERS
from office.sessions.documents.rules import FILE_KINDS, Kind, State


class VersionStatus(StrEnum):
    WORKING = auto()
    FAILED = auto()
    RETURNED = auto()
    DRAFT = auto()
    SUBMITTED = auto()
    APPROVED = auto()
    ISSUED = auto()
    PARTIAL = auto()  # issued, but not to all the delegates who need it
    WITHDRAWN = auto()


class Act(StrEnum):
    SUBMIT = auto()
    APPROVE = auto()
    ISSUE = auto()
    MOVE = auto()


class NextAct(NamedTuple):
    act: Act
    versions: list[int]


UNSENT = (VersionStatus.DRAFT, VersionStatus.SUBMITTED, VersionStatus.APPROVED)
OWN_KIND = {
    ItemKind.REPORT: Kind.REPORT,
    ItemKind.APPRAISAL_REPORT: Kind.VERIFICATION,
    ItemKind.SUBMISSION: Kind.SUBMISSION,
}
_FOR_ALL = (*FILE_KINDS, Kind.VERIFICATION)


def compute_status(state: str, rendition: str, *, returned: bool) -> VersionStatus:
    """Return a version's status from its state and that of its pages, which is `rendition`.

    `returned` says that it has been sent back to its author.
    """
    if state in (State.ISSUED, State.WITHDRAWN):
        return VersionStatus(state)
    if rendition != "ready":
        return VersionStatus(rendition)
    return VersionStatus.RETURNED if returned and state == State.DRAFT else VersionStatus(state)


def is_for_voters(kind: str, item: ItemKind | None, *, voted_on: bool) -> bool:
    """Return whether every delegate needs a document. Others may be meant for a few people."""
    if kind in (Kind.DRAFT_RESOLUTION, Kind.PROGRAMME):
        return True
    return kind in _FOR_ALL and (voted_on or item in OWN_KIND)


def may(roles: frozenset[Role], action: Act) -> bool:
    """Return whether these roles allow an action: approvers approve, organizers do the rest."""
    return bool(roles & (APPROVERS if action is Act.APPROVE else KEEPERS))


def next_act(roles: frozenset[Role], statuses: Mapping[int, VersionStatus]) -> NextAct | None:
    """Return the next action that these roles can take, on the versions nearest to their issue."""
    candidates = (
        (Act.APPROVE, VersionStatus.SUBMITTED),
        (Act.ISSUE, VersionStatus.APPROVED),
        (Act.ISSUE if roles & APPROVERS else Act.SUBMIT, VersionStatus.DRAFT),
    )
    for action, version_status in candidates:
        waiting = [version for version, status in statuses.items() if status is version_status]
        if waiting and may(roles, action):
            return NextAct(action, waiting)
    return None


def missing_document(item: ItemKind, filed: Collection[str], *, resolves: bool) -> Kind | None:
    """Return the kind of document that an item needs and lacks, or None.

    `resolves` says that the item adopts a resolution. Programmes present, verify and adopt a draft
    under separate items, so no item needs all the documents.
    """
    if resolves:
        has_text = {Kind.DRAFT_RESOLUTION, Kind.RESOLUTION} & {*filed}
        return None if has_text else Kind.DRAFT_RESOLUTION
    return None if filed else OWN_KIND.get(item)
