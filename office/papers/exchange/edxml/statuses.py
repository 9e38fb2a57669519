"""The statuses of a document at one recipient, which only run forward."""

from enum import StrEnum


class StatusCode(StrEnum):
    ARRIVED = "01"
    REFUSED = "02"
    ACCEPTED = "03"
    ASSIGNED = "04"
    IN_PROCESS = "05"
    COMPLETED = "06"
    RECALL_ASKED = "13"
    RECALL_AGREED = "15"
    RECALL_REFUSED = "16"


RECALLS = (StatusCode.RECALL_ASKED, StatusCode.RECALL_AGREED, StatusCode.RECALL_REFUSED)
_LAST = (StatusCode.REFUSED, StatusCode.RECALL_AGREED, StatusCode.RECALL_REFUSED)


def moves_forward(known: StatusCode | None, reported: StatusCode) -> bool:
    """Return whether a reported status is later than the known one. Steps may be skipped.

    The codes form two sequences: the handling of a document (01 to 06), and its recall (13 to 16).
    Callers keep the last code of each, and pass as `known` the one from the same sequence as
    `reported`. Across sequences, anything counts as later unless a recall was agreed.
    """
    if known is None:
        return True
    if (known in RECALLS) != (reported in RECALLS):
        return known is not StatusCode.RECALL_AGREED
    return known not in _LAST and reported > known
