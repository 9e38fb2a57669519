"""The issuer's rule, the session's last day, and the pace of a hall full of tablets."""

from datetime import datetime

import pytest

from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Meeting, Session, Sitting
from office.sessions.documents.offline.rules import (
    LONGEST_PAUSE,
    OVERTIME,
    may_keep,
    next_turn,
    session_seconds,
)

NOW = int(datetime.fromisoformat("2026-12-08T08:00+07:00").timestamp()) * 1_000_000
CLOSED = Meeting(session=Session(stage=Stage.CLOSED, ends="2026-12-10"))


def sitting(ends: str = "", stage: Stage = Stage.PLANNED) -> dict[str, Sitting]:
    return {"B1": Sitting(id="B1", title="Phiên sáng", starts="", ends=ends, stage=stage)}


def test_the_issuers_rule_decides_and_an_unknown_one_forbids() -> None:
    rules = ("always", "session", "never", "")
    assert [may_keep(rule, Meeting()) for rule in rules] == [True, True, False, False]
    assert [may_keep(rule, CLOSED) for rule in rules] == [True, False, False, False]


@pytest.mark.parametrize(
    ("meeting", "seconds"),
    [
        (Meeting(session=Session(ends="2026-12-09")), 40 * 3600),
        (Meeting(session=Session(ends="2026-12-09"), sittings=sitting("2026-12-10T11:30")), 230400),
        (Meeting(session=Session(ends="2026-12-01")), OVERTIME),
        (Meeting(session=Session(ends="9999-12-31")), OVERTIME),
        (Meeting(), OVERTIME),
        (CLOSED, 0),
    ],
)
def test_without_contact_a_session_lasts_to_the_end_of_its_last_day(
    meeting: Meeting, seconds: int
) -> None:
    assert session_seconds(meeting, NOW) == seconds


def test_tablets_share_one_rate_which_is_lower_during_a_sitting() -> None:
    def hall(meeting: Meeting, tablets: int, size: int) -> float:
        last = 0.0
        for _ in range(tablets):
            last = next_turn(last, 1000.0, size, meeting)
        return last - 1000.0

    sits = Meeting(sittings=sitting(stage=Stage.OPEN))
    assert hall(Meeting(), 100, 1_200_000) == pytest.approx(10)
    assert hall(sits, 100, 1_200_000) == pytest.approx(48)
    assert hall(sits, 100, 10) == pytest.approx(5)
    assert hall(sits, 1000, 1_200_000) == LONGEST_PAUSE
