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

    A recall runs beside the handling. Keep the last code of each of the two, and pass that of the
    same kind as `known`.
    """
    if known is None:
        return True
    if (known in RECALLS) != (reported in RECALLS):
        return known is not StatusCode.RECALL_AGREED
    return known not in _LAST and reported > known
