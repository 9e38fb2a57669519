"""Which session comes first, which are the council's, and who keeps which roles."""

from datetime import timedelta
from itertools import permutations

import pytest
from msgspec.structs import replace

from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Convener
from hub.meeting.people import Person, Role
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.session_changes import (
    CorrectSession,
    CorrectSitting,
    DeleteSession,
    SetConvener,
)
from hub.meeting.state.meeting import Sitting
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY, Sitting85
from tests.hub.meeting.sitting.schedule_helpers import NOW, day, stored
from tests.hub.meeting.sitting.stored import HELD, committee_on, session_on, with_roles, without


def schedule(*outlines: Outline, days_later: int = 0) -> Schedule:
    return Schedule(dict(enumerate(outlines, 1)), NOW + timedelta(days=days_later))


def test_the_date_decides_in_whatever_order_sessions_were_stored() -> None:
    planned = [stored(session_on(it)) for it in (day(0), day(90), "", day(-40))]
    expected = [*planned, stored(session_on(day(-9)), *HELD)]
    for some in permutations(expected):
        assert [some[number - 1] for number in schedule(*some).order] == expected
    assert schedule(expected[-1], Outline()).current == 1


def test_moving_either_the_session_or_a_sitting_to_today_makes_it_current() -> None:
    today = {"starts": day(0), "ends": day(0)}
    for move in (CorrectSession(details=today), CorrectSitting(sitting="B1", details=today)):
        moved = stored(session_on(day(30)), (CLERK, move))
        assert schedule(moved, stored(session_on(day(9)))).current == 1


def test_a_morning_that_never_opened_gives_way_to_the_afternoon_but_not_to_tomorrow() -> None:
    def today(starts: str, ends: str) -> Outline:
        sitting = Sitting(
            id="B1", title="Họp", starts=f"{day(0)}T{starts}", ends=f"{day(0)}T{ends}"
        )
        return stored(session_on(day(0), sittings=(sitting,), items=()))

    found = schedule(today("08:00", "11:00"), today("14:00", "17:00"), stored(session_on(day(1))))
    assert found.order == [2, 1, 3]


@pytest.mark.parametrize("steps", [1, 2])
def test_a_session_that_nobody_closed_gives_way_on_the_day_of_the_next(steps: int) -> None:
    both = stored(session_on(day(-1)), *HELD[:steps]), stored(session_on(day(30)))
    assert schedule(*both).current == 1
    assert schedule(*both, days_later=30).current == 2


def test_of_two_running_meetings_the_hall_shows_the_councils() -> None:
    committee = stored(committee_on(day(0)), ("A10", OpenSitting(sitting="B1")))
    found = schedule(stored(session_on(day(0)), HELD[0]), committee)
    assert (found.current, found.last_held()) == (1, 1)
    assert list(found.sessions_of("A10", frozenset({Role.PRESIDING}))) == [2]


@pytest.mark.parametrize(
    ("name", "term", "delegates", "plenary"),
    [
        ("Phiên họp Thường trực HĐND tháng 12", "X", 85, False),
        ("Họp Ban KT-NS", "2021-2026", 7, False),
        ("Kỳ họp thứ 2 của Ban Pháp chế", "X", 85, False),
        ("Họp thẩm tra", "", 42, False),
        ("Kỳ họp thứ 9", "Khóa X (2021-2026)", 3, False),
        ("Phiên họp thẩm tra tháng 1", "X", 51, False),
        ("Cuộc họp chuẩn bị kỳ họp thứ 4", "X", 84, False),
        ("HỘI NGHỊ liên tịch", "2021-2026", 60, False),
        ("Hop tham tra", "", 60, False),
        ("Phiên họp toàn thể", "X", 85, True),
        ("Kì họp thứ 9 (phiên họp thứ hai)", "X", 84, True),
        ("Kỳ họp thứ 9", "XI", 0, False),
        ("Kỳ họp thứ 9", "X", 43, True),
        ("Kỳ họp thứ nhất", "XI", 25, True),
        ("Kỳ họp chuyên đề bầu Trưởng Ban Pháp chế", "X", 84, True),
        ("Kỳ họp bàn về đầu tư công", "X", 84, True),
    ],
)
def test_name_and_size_tell_the_councils_sessions(name, term, delegates, plenary) -> None:
    first = stored(session_on(day(0)))
    other = replace(
        first, session=replace(first.session, name=name, term=term), delegates=delegates
    )
    assert schedule(first, other).plenary == ({1, 2} if plenary else {1})


def test_what_the_office_states_overrules_the_guess_until_it_is_taken_back() -> None:
    council, other, guess = (
        (HUB_ACTOR, SetConvener(convener=one, reason="Nhầm")) for one in (*Convener, None)
    )
    first, moved = stored(session_on(day(-9))), (CLERK, CorrectSession(details={"venue": "A"}))
    assert schedule(first, stored(committee_on(day(1)), council, moved)).plenary == {1, 2}
    assert schedule(first, stored(session_on(day(0)), *HELD, other)).plenary == {1}
    assert schedule(first, stored(session_on(day(0)), other, guess)).plenary == {1, 2}
    assert schedule(stored(session_on(day(0)), other)).council == 1  # or nobody had any rights


def test_the_last_opened_meeting_is_the_running_one_else_the_last_that_sat() -> None:
    found = schedule(*(stored(session_on(day(0)), *HELD[:steps]) for steps in (1, 3, 0)))
    assert [found.last_opened(some) for some in ([1, 2, 3], [2, 3], [3, 9])] == [1, 2, None]


def test_a_committee_neither_gives_nor_takes_roles_on_the_council() -> None:
    found = schedule(stored(session_on(day(-30)), *HELD), stored(committee_on(day(0))))
    assert (found.current, found.council) == (2, 1)
    assert Role.PRESIDING in found.council_roles(CHAIR) & found.roles_in("A10", 2)
    assert found.council_roles("A10") == found.roles_in("A10", 1) == {Role.DELEGATE}
    assert not found.council_roles("G9") | found.roles_in(CHAIR, 2)


def test_a_past_session_keeps_its_secretary_but_no_leaver_guest_or_former_clerk() -> None:
    old = stored(session_on(day(-90), people=with_roles(A5=Role.SECRETARY, A6=Role.CLERK)), *HELD)
    guest = Person(id="A2", name="Nguyên Phó Chủ tịch", roles=(Role.INVITEE,))
    last = stored(session_on(day(-9), people=(*without("A2", "A9", "I1"), guest)), *HELD)
    found = schedule(old, last, stored(session_on(day(-50))))
    assert found.roles_in("A5", 1) == {Role.DELEGATE, Role.SECRETARY}
    assert found.roles_in("A6", 1) == found.council_roles("A5") == {Role.DELEGATE}
    assert not any(found.roles_in(who, 1) for who in ("A2", "A9", "I1"))
    assert not found.council_roles("A9") | found.roles_in("A9", 3)


def test_signers_who_leave_keep_the_last_session_until_the_next_opens() -> None:
    last = stored(session_on(day(-1), people=with_roles(A5=Role.SECRETARY)), *HELD)
    following = session_on(day(90), people=without(SECRETARY, "A5"))
    found = schedule(last, stored(following))
    assert found.roles_in(SECRETARY, 1) == {Role.SECRETARY}
    assert found.roles_in("A5", 1) == {Role.SECRETARY}
    assert not found.council_roles(SECRETARY) | found.council_roles("A5")
    assert not schedule(last, stored(following, HELD[0])).roles_in(SECRETARY, 1)


def test_a_newcomer_is_a_delegate_before_her_session_is_next() -> None:
    found = schedule(stored(session_on(day(0), people=without("A9"))), stored(session_on(day(9))))
    assert found.council_roles("A9") == {Role.DELEGATE}
    assert not found.roles_in("A9", 1)


def test_only_a_session_that_never_opened_is_deleted_and_it_cannot_open_afterwards() -> None:
    deleted, opened, delete = Sitting85(), Sitting85(), DeleteSession(person=CLERK)
    deleted.ask(HUB_ACTOR, delete)
    deleted.refused(*HELD[0], "session_closed")
    assert schedule(outline_of(deleted.meeting)).order == []
    opened.ask(*HELD[0])
    opened.refused(HUB_ACTOR, delete, "session_begun")
