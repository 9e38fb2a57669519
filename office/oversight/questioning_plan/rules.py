"""The steps around questioning, which of them is next, and what the delegates' choice means.

The delegates choose those on an opinion form; a `Share` is one option's result there, and is
`proposed` if it is among the most chosen.
"""

import re
from collections.abc import Mapping, Sequence
from enum import StrEnum, auto

from hub.errors import UserError
from hub.meeting.agenda.purposes import plain
from office.decisions.opinions.rules import Share

_ON_QUESTIONING = re.compile(r"\bnghi quyet\b.*\bchat van\b")
_ON_AN_EARLIER_ONE = re.compile(r"\b(thuc hien|bao cao|giai quyet)\b.*\bchat van\b")


class Step(StrEnum):
    CALL = auto()
    COLLECT = auto()
    COMPILE = auto()
    CONSULT = auto()
    CHOOSE = auto()
    REPORTS = auto()
    PROGRAMME = auto()
    RESOLUTION = auto()


class Progress(StrEnum):
    TODO = auto()
    DOING = auto()  # it is the office's turn again
    WAITING = auto()  # for answers that the following step needs
    SENT = auto()  # it is somebody else's turn, and the office can go on
    DONE = auto()


def current_steps(progress: Mapping[Step, Progress], *, begun: bool) -> list[Step]:
    """Return the steps that are still to be done. Starting a step skips those before it."""
    *before, last = progress
    started = [at for at, step in enumerate(before) if progress[step] is not Progress.TODO]
    first = len(before) if begun else max(started, default=0)
    # Reports still come in after the programme has gone out.
    late_reports = progress[Step.REPORTS] is Progress.DOING
    kept = (
        step
        for at, step in enumerate(before)
        if at >= first or (step is Step.REPORTS and late_reports)
    )
    return [step for step in (*kept, last) if progress[step] not in (Progress.SENT, Progress.DONE)]


def unchosen(titles: Mapping[str, str], shares: Sequence[Share]) -> list[str]:
    """Return the ids of the topics that the delegates' choice did not propose.

    An option begins with its topic's title. A topic that was not on the form is left alone.
    """
    longest_first = sorted(titles, key=lambda id: -len(plain(titles[id])))

    def topic_of(share: Share) -> str | None:
        option = f"{plain(share.option)} "
        return next(
            (id for id in longest_first if option.startswith(f"{plain(titles[id])} ")), None
        )

    chosen = {topic_of(share): share.option for share in shares if share.proposed}
    if not chosen:
        raise UserError("questioning_plan.nothing_chosen")
    if None in chosen:
        raise UserError("questioning_plan.unknown_option", option=chosen[None])
    return [id for id in dict.fromkeys(map(topic_of, shares)) if id and id not in chosen]


def is_resolution_on_questioning(title: str) -> bool:
    """Return whether a title names this resolution, and not a report on an earlier one."""
    words = plain(title)
    return bool(_ON_QUESTIONING.search(words)) and not _ON_AN_EARLIER_ONE.search(words)
