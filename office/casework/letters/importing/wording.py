"""Reads a letter's class, state and writer as offices write them.

The words come from the cells of an imported spreadsheet.
"""

import re

from office.casework.letters import labels
from office.casework.letters.rules import Kind, State
from office.kit.imports.statuses import Statuses
from office.kit.tabular.states import Stage
from office.kit.tabular.words import search_words

DENOUNCING = "tố cáo|tố giác|denunciation"
KINDS = {
    Kind.DENUNCIATION: f"{DENOUNCING}|tc|đtc|kntc",
    Kind.COMPLAINT: "khiếu nại|khiếu kiện|kntc|kn(?! pa| phản)|complaint",
    Kind.FEEDBACK: "kiến nghị|phản ánh|phản ảnh|đề nghị|knpa|kn pa|pakn|pa|feedback",
    Kind.MIXED: "nhiều nội dung|hỗn hợp|mixed",
}
STATES = Statuses(
    by_stage={
        **dict.fromkeys((Stage.FILED, Stage.WITHDRAWN, Stage.FINISHED), State.CLOSED),
        Stage.TOLD: State.TOLD,
        **dict.fromkeys(
            (Stage.UNANSWERED, Stage.UNDER_WAY, Stage.UNFINISHED, Stage.NOT_STARTED),
            State.MONITORING,
        ),
        **dict.fromkeys((Stage.UNTOLD, Stage.ANSWERED, Stage.RESOLVED), State.ANSWERED),
        Stage.SENT: State.MONITORING,
        **dict.fromkeys(
            (Stage.NEW, Stage.WAITING, Stage.CLASSIFIED, Stage.STUDYING), State.RECEIVED
        ),
        Stage.TIMED: State.MONITORING,
    },
    labels=labels.STATE.choices,
    ended=(State.CLOSED,),
)
_ADDRESS_BEGINS = re.compile(
    r"\s*(?:[\n,;(]|\s[-–]\s)\s*(?:(?:địa chỉ|đ/c|đc|(?:thường )?trú tại|ngụ tại)\b:?\s*)?"
    r"|\s+(?:địa chỉ|(?:thường )?trú tại|ngụ tại)\b:?\s*",
    re.I,
)


def kind_in(words: str) -> str:
    """Return the class that some words name, or the mixed class if they name several.

    Return "" if they name none, or if they hold a negation, an "or" or a question mark.
    """
    if search_words("không|chưa|hay|hoặc", words) or "?" in words:
        return ""
    kinds = [kind for kind, pattern in KINDS.items() if search_words(pattern, words)]
    return Kind.MIXED if kinds[1:] else "".join(kinds)


def split_writer(cell: str) -> tuple[str, str]:
    name, *rest = _ADDRESS_BEGINS.split(cell, maxsplit=1)
    address = " ".join("".join(rest).split())
    return name, address if "(" in address else address.removesuffix(")")
