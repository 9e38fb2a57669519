"""What keeps a verifiable vote from being prepared, opened or counted; screens say the same."""

from enum import StrEnum

from hub.errors import UserError
from hub.meeting.kinds import Form
from hub.meeting.personnel.sheets import Sheet
from hub.meeting.sitting.attendance import (
    present_delegates,
    quorum_of,
    total_delegates,
)
from hub.meeting.state.box_state import Sealing, SealingStage, VoteBox
from hub.meeting.state.meeting import Meeting
from hub.meeting.verifiable.layout import MOST_BALLOT_BYTES, layout_of
from hub.meeting.votes.committee import LEAST

FEWEST_BALLOTS = 5  # the count of fewer says too much about each


class BoxObstacle(StrEnum):
    """Why a verifiable vote cannot open now. Each is also the reason of the refusal."""

    OFF = "box_off"
    NO_COMMITTEE = "box_needs_committee"
    MEMBERS_ABSENT = "box_members_absent"
    NOT_SEALED = "box_not_sealed"
    BEING_SEALED = "box_being_sealed"
    KEYS_MISSING = "box_keys_missing"
    FEW_CREDENTIALS = "box_few_credentials"


class BoxWait(StrEnum):
    """What a closed box waits for. After `keys_lost` or `few_ballots` it can only be annulled."""

    KEYS = "keys"
    KEYS_ABSENT = "keys_absent"
    OBJECTED = "objected"
    KEYS_LOST = "keys_lost"
    FEW_BALLOTS = "few_ballots"


def is_allowed(meeting: Meeting) -> bool:
    return meeting.settings.secret_electronic and meeting.settings.secret_verifiable


def refuse_off(meeting: Meeting) -> None:
    if not is_allowed(meeting):
        raise UserError(BoxObstacle.OFF.value)


def refuse_unverifiable(meeting: Meeting, form: Form, sheet: Sheet | None) -> None:
    """Raise UserError unless a vote of this form may be prepared as a verifiable one."""
    refuse_off(meeting)
    if form is not Form.SECRET:
        raise UserError("wrong_form")
    if layout_of(sheet).ballot_bytes > MOST_BALLOT_BYTES:
        raise UserError("box_sheet_too_long")


def members_present(meeting: Meeting) -> tuple[str, ...]:
    members, present = meeting.committee and meeting.committee.members, present_delegates(meeting)
    return tuple(member for member in members or () if member in present)


def keyless(meeting: Meeting) -> tuple[str, ...]:
    """Return who is present and would get no ballot: their tablet has enrolled no credential."""
    return tuple(
        delegate for delegate in present_delegates(meeting) if delegate not in meeting.credentials
    )


def obstacle(meeting: Meeting) -> BoxObstacle | None:
    if not is_allowed(meeting):
        return BoxObstacle.OFF
    if meeting.committee is None:
        return BoxObstacle.NO_COMMITTEE
    sealing, over = meeting.sealing, (SealingStage.BROKEN, SealingStage.DISCHARGED)
    if sealing is None or sealing.committee != meeting.committee or sealing.stage in over:
        enough = len(members_present(meeting)) >= LEAST
        return BoxObstacle.NOT_SEALED if enough else BoxObstacle.MEMBERS_ABSENT
    if sealing.stage is not SealingStage.SEALED:
        return BoxObstacle.BEING_SEALED
    if len(_holders(sealing).intersection(present_delegates(meeting))) < sealing.threshold:
        return BoxObstacle.KEYS_MISSING
    return BoxObstacle.FEW_CREDENTIALS if _too_few_could_vote(meeting) else None


def _too_few_could_vote(meeting: Meeting) -> bool:
    quorum = quorum_of(meeting, total_delegates(meeting)) if meeting.settings.quorum_needed else 0
    return len(present_delegates(meeting)) - len(keyless(meeting)) < max(quorum, FEWEST_BALLOTS)


def wait_of(meeting: Meeting, box: VoteBox) -> BoxWait:
    """Return what a closed box that is not counted waits for."""
    holders = _holders(meeting.sealing or box.sealing) - set(box.shares)
    willing = holders - set(box.objections)
    if len(box.trackers) < FEWEST_BALLOTS:
        return BoxWait.FEW_BALLOTS
    if len(holders) < box.missing:
        return BoxWait.KEYS_LOST
    if len(willing) < box.missing:
        return BoxWait.OBJECTED
    enough = len(willing.intersection(present_delegates(meeting))) >= box.missing
    return BoxWait.KEYS if enough else BoxWait.KEYS_ABSENT


def _holders(sealing: Sealing) -> set[str]:
    return {person for person, trustee in sealing.trustees.items() if not trustee.wiped}
