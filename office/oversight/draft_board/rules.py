"""The kinds of draft, what each owes, and how its files are named in a dossier."""

import re
from collections.abc import Sequence
from enum import StrEnum, auto

from office.kit.text import capfirst
from office.sessions.documents.rules import Kind as FileKind

_RESOLUTION = re.compile(r"(?i)^(dự thảo )?nghị quyết:? (?=\S)")


class Kind(StrEnum):
    RESOLUTION = auto()
    NORMATIVE = auto()
    REPORT = auto()


class Duty(StrEnum):
    """What a body owes for a draft. Each duty is a task."""

    ADVICE = auto()  # the legal committee's, on the registration
    FILE = auto()
    APPRAISAL = auto()


class Step(StrEnum):
    """What a draft needs next. The office acts on those up to `NOTICE`, the first most urgently."""

    ACCEPT = auto()
    DROPPED = auto()
    DECISION = auto()
    AGENDA = auto()
    COMMITTEE = auto()
    NOTICE = auto()
    ADVICE = auto()
    FILE = auto()
    APPRAISAL = auto()
    READY = auto()
    ENDED = auto()
    REFUSED = auto()
    WITHDRAWN = auto()


STEPS = tuple(Step)
OFFICE_STEPS = STEPS[: STEPS.index(Step.ADVICE)]
OPEN_STEPS = STEPS[: STEPS.index(Step.READY)]
LIMITS = {Duty.FILE: "draft_file", Duty.APPRAISAL: "verification_report"}
# A file whose name says one of these comes with the main text.
_COMPANIONS = (
    FileKind.SUBMISSION,
    FileKind.ANNEX,
    FileKind.APPRAISAL,
    FileKind.RESPONSE,
    FileKind.LETTER,
)


def bare_title(kind: str, typed: str) -> str:
    """Return a title as it is stored. A resolution's loses its leading "Nghị quyết"."""
    return typed if kind == Kind.REPORT else capfirst(_RESOLUTION.sub("", typed))


def main_kind(kind: str, duty: Duty) -> FileKind:
    """Return the kind of document that fulfils a duty."""
    if duty is Duty.APPRAISAL:
        return FileKind.VERIFICATION
    return FileKind.REPORT if kind == Kind.REPORT else FileKind.DRAFT_RESOLUTION


def file_kinds(guessed: Sequence[FileKind], main: FileKind) -> list[FileKind]:
    """Return the kind of each file that was handed in together, given the kinds `guessed`.

    At most one gets the kind `main`: the one named so, or else the likeliest. A resolution's text
    is read from the dossier's draft, so a second file must not pass for it.
    """
    kinds = [FileKind.DRAFT_RESOLUTION if kind is FileKind.RESOLUTION else kind for kind in guessed]
    places = [place for place, kind in enumerate(kinds) if kind not in _COMPANIONS]
    places.sort(key=lambda place: (kinds[place] is not main, kinds[place] is not FileKind.OTHER))
    others = [FileKind.OTHER if kind is main else kind for kind in kinds]
    return [main if place in places[:1] else kind for place, kind in enumerate(others)]
