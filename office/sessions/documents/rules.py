"""The kinds of document and the states of a version."""

from datetime import date
from enum import StrEnum, auto

from hub.errors import UserError
from hub.meeting.state.meeting import Session


class Kind(StrEnum):
    """What a document is to its item, in the order of a dossier."""

    DRAFT_RESOLUTION = auto()
    SUBMISSION = auto()
    REPORT = auto()
    APPRAISAL = auto()
    VERIFICATION = auto()
    RESPONSE = auto()
    ANNEX = auto()
    PROGRAMME = auto()
    RESOLUTION = auto()
    DECISION = auto()
    LETTER = auto()
    OTHER = auto()


class State(StrEnum):
    """The state of a version. Only an issued version leaves the office."""

    DRAFT = auto()
    SUBMITTED = auto()
    APPROVED = auto()
    ISSUED = auto()
    WITHDRAWN = auto()


class Offline(StrEnum):
    """How long a tablet may keep a document: the issuer's rule."""

    ALWAYS = auto()
    SESSION = auto()
    NEVER = auto()


MAIN_TEXTS = (Kind.DRAFT_RESOLUTION, Kind.REPORT)
# What a body submits for an item, and a committee appraises.
FILE_KINDS = (*MAIN_TEXTS, Kind.SUBMISSION, Kind.APPRAISAL, Kind.RESPONSE, Kind.ANNEX)
NEXT = {
    State.DRAFT: {State.SUBMITTED},
    State.SUBMITTED: {State.APPROVED, State.DRAFT},
    State.APPROVED: {State.ISSUED, State.DRAFT},
    State.ISSUED: {State.WITHDRAWN},
    State.WITHDRAWN: set(),
}


def check_step(old: State, new: State, reason: str = "") -> None:
    """Refuse a step that a version can't take, and a withdrawal without a reason."""
    if new not in NEXT[old]:
        raise UserError("documents.wrong_step")
    if new is State.WITHDRAWN and not reason.strip():
        raise UserError("documents.reason_needed")


def opening_day(session: Session) -> date | None:
    """Return the day by which delegates need a session's documents at the latest."""
    return date.fromisoformat(session.starts[:10]) if session.starts else None
