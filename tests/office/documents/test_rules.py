"""The life of a version, and what a closed sitting holds back."""

from datetime import date
from itertools import product

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import HALL, Meeting, Room, Session, Sitting
from office.documents.rules import State, check_step, item_behind_closed_doors, opening_day

STEPS = {
    ("draft", "submitted"),
    ("submitted", "approved"),
    ("submitted", "draft"),
    ("approved", "draft"),
    ("approved", "issued"),
    ("issued", "withdrawn"),
}


def test_a_version_skips_no_step_and_never_returns_from_the_delegates() -> None:
    for old, new in product(State, State):
        if (old, new) in STEPS:
            check_step(old, new, "Trang 7 mờ")
        else:
            with pytest.raises(UserError, match="wrong_step"):
                check_step(old, new, "Trang 7 mờ")


def test_a_withdrawal_needs_its_reason() -> None:
    with pytest.raises(UserError, match="reason_needed"):
        check_step(State.ISSUED, State.WITHDRAWN, " ")


@pytest.mark.parametrize(
    ("stage", "closed", "held"),
    [
        (Stage.OPEN, True, "44"),
        (Stage.SUSPENDED, True, "44"),
        (Stage.OPEN, False, None),
        (Stage.PLANNED, True, None),
    ],
)
def test_a_closed_sitting_holds_back_its_item(stage: Stage, closed: bool, held: str | None) -> None:
    sitting = Sitting(id="B1", title="", starts="", ends="", stage=stage, closed=closed)
    meeting = Meeting(rooms={HALL: Room(id=HALL, name="", item="44")})
    assert item_behind_closed_doors(meeting) is None
    assert (
        item_behind_closed_doors(replace(meeting, sittings={"B1": sitting}, sitting="B1")) == held
    )


def test_documents_are_needed_on_the_day_that_a_session_starts():
    assert opening_day(Session(starts="2026-12-08T23:30+07:00")) == date(2026, 12, 8)
    assert opening_day(Session()) is None
