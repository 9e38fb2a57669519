"""Decides whose acts a council reviews, and what state a finding is in.

It gets a task to answer, and its answer is a report on that task.
"""

import re
from datetime import timedelta
from enum import Enum, StrEnum, auto

from office.casework.tasks.rules import ReportState, Status
from office.decisions.record.life.issuers import MERGED_ON, is_district
from office.decisions.record.life.names import issuer_key
from office.kit.council.profile import Profile

PATH = "/office/legal-review"
_COMMUNE = "xa|phuong|dac khu|thi tran"
_BODY = re.compile(
    r"(?:(?P<council>hoi dong)|(?:chu tich )?uy ban) nhan dan"
    rf"(?: (?P<territory>(?P<level>tinh|thanh pho|{_COMMUNE})\b(?P<name>.*)))?"
)


class Scope(Enum):
    NONE = auto()
    BEFORE_MERGER = auto()  # it may be a predecessor of the council's People's Committee
    ALL = auto()


class Verdict(StrEnum):
    LAWFUL = auto()
    UNLAWFUL = auto()


class State(StrEnum):
    LAWFUL = auto()
    DRAFT = auto()  # its paper is not issued
    WAITING = auto()
    ANSWERED = auto()
    OVERDUE = auto()
    UNRESOLVED = auto()
    REPEALED = auto()
    RESOLVED = auto()
    CLOSED = auto()


FINISHED = (State.LAWFUL, State.RESOLVED, State.CLOSED)
ESCALATED = (State.OVERDUE, State.UNRESOLVED)


def scope_of(issuer: str, profile: Profile) -> Scope:
    """Return which of an issuer's acts this council reviews, by Law 121/2025, Art. 27.

    A commune's decisions are for its own council, not the province's.
    """
    body = _BODY.fullmatch(issuer_key(issuer))
    if body is None:
        return Scope.NONE
    of_commune = body["level"] in _COMMUNE.split("|")
    if body["council"]:
        return Scope.ALL if of_commune and not profile.is_commune else Scope.NONE
    if not body["level"] or body["territory"] == issuer_key(profile.territory):
        return Scope.ALL
    if body["level"] == "dac khu" and not profile.is_commune:  # it may have no council
        return Scope.ALL
    if of_commune != profile.is_commune or is_district(issuer, MERGED_ON - timedelta(days=1)):
        return Scope.NONE
    return Scope.BEFORE_MERGER if body["name"] and profile.level else Scope.ALL


def state_of_request(status: Status, report: str) -> State:
    """Return a finding's state from the `status` of the issuer's task and the state of its last
    `report`.
    """
    if status is Status.DONE:
        return State.RESOLVED
    if status is Status.WITHDRAWN:
        return State.CLOSED
    if report == ReportState.SENT:
        return State.ANSWERED
    if status is Status.NOT_IMPLEMENTED or report == ReportState.RETURNED:
        return State.UNRESOLVED
    return State.OVERDUE if status is Status.OVERDUE else State.WAITING
