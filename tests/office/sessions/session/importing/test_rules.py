"""What a new plan keeps of the session before, and what it would change."""

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.rules.settings import Settings
from hub.meeting.state.meeting import Item, Room, Seat, SeatPlan
from office.sessions.session.importing.by_hand import parse_plan_form
from office.sessions.session.importing.differences import differences
from office.sessions.session.importing.rules import (
    carry_over,
    fits,
    refuse_more_rights,
    retained_staff,
    with_leaders,
)
from tests.hub.auth.hall import refused
from tests.hub.meeting.sentences import people, plan
from tests.office.sessions.session.importing.rules_helpers import stored

NONE: frozenset[Role] = frozenset()
FORM = {
    "name": "Kỳ họp thứ 33",
    "council": "HĐND tỉnh",
    "kind": "thematic",
    "starts": "2026-12-30",
    "ends": "2027-01-01",
}


BEFORE = stored(plan(settings=Settings(first_speech=99)))


def test_first_session_keeps_nothing() -> None:
    assert carry_over(plan(), None) == plan()


def test_staff_and_settings_stay_delegates_do_not() -> None:
    fresh = plan(people=(people()[0],))
    kept = carry_over(fresh, BEFORE)
    ids = [one.id for one in kept.people]
    assert ids == ["A1", "S1", "C1", "C2", "T1", "admin"]
    assert kept.settings.first_speech == 99
    assert retained_staff(plan(), BEFORE) == ()


def test_staff_lose_a_seat_that_is_taken_and_a_room_that_is_gone() -> None:
    helper = Person(id="C9", name="Thư", roles=(Role.CLERK,), seat="S1", room="remote1")
    before = stored(plan(people=(*people(), helper)))
    fresh = plan(people=(replace(people()[0], seat="S1"),), rooms=plan().rooms[:1])
    kept = {one.id: one for one in carry_over(fresh, before).people}
    assert (kept["C9"].seat, kept["C9"].room) == (None, "hall")


def test_the_drawn_plan_stays_where_everybody_finds_their_seat() -> None:
    drawn = SeatPlan(width=9, height=9, seats=(Seat(id="S1", label="S1", x=1, y=1),))
    before = stored(plan(seats=drawn))
    sits = plan(people=(replace(people()[0], seat="S1"),))
    stands = plan(people=(replace(people()[0], seat="S2"),))
    assert carry_over(sits, before).seats == drawn
    assert carry_over(stands, before).seats == stands.seats
    assert not fits(SeatPlan(), ())


def test_rights_are_given_by_an_administrator_only() -> None:
    technician = Person(id="N1", name="Mới", roles=(Role.TECHNICIAN,))
    raised = Person(id="C1", name="Lê Văn Thư", roles=(Role.CLERK, Role.SECRETARY))
    for person in (technician, raised):
        risky = plan(people=(person,))
        with pytest.raises(UserError, match="import_rights"):
            refuse_more_rights(risky, "C1", NONE, BEFORE)
        refuse_more_rights(risky, "C1", frozenset({Role.ADMINISTRATOR}), BEFORE)
    refuse_more_rights(plan(), "C1", frozenset({Role.CLERK}), BEFORE)
    assert refused(lambda: refuse_more_rights(plan(), "C1", NONE, None)) == "office.import_rights"


def test_differences_are_told_by_what_things_are_called() -> None:
    items = (
        Item(id="1", title="Thảo luận", kind=ItemKind.PLENARY_DISCUSSION, sitting="B1", minutes=60),
        Item(id="2", title="Khai mạc", kind=ItemKind.OPENING, sitting="B1", minutes=25),
        Item(id="3", title="Chất vấn", sitting="B2"),
    )
    renamed = replace(people()[4], name="Tên Mới")
    found = differences(BEFORE, plan(items=items, people=(renamed, Person(id="X", name="Lạ"))))
    assert found.items_added == ("Chất vấn",)
    assert found.items_gone == ("Biểu quyết", "Bế mạc")
    assert [(now.title, now.minutes) for _, now in found.items_changed] == [("Khai mạc", 25)]
    assert [one.id for one in found.people_added] == ["X"]
    assert [one.id for one in found.people_changed] == ["A5"]
    assert len(found.people_gone) == len(people()) - 1
    assert differences(BEFORE, plan(settings=BEFORE.settings)).count == 0


def test_a_written_session_has_a_morning_and_an_afternoon_each_day() -> None:
    made = parse_plan_form(FORM, None, "vi")
    assert [one.starts for one in made.sittings][::2] == [
        "2026-12-30T07:30", "2026-12-31T07:30", "2027-01-01T07:30"
    ]  # fmt: skip
    assert made.session.kind == "Chuyên đề"
    assert made.people == ()


@pytest.mark.parametrize(("ends", "days"), [("2026-12-30", 1), ("2027-01-29", 31)])
def test_a_written_session_lasts_from_one_day_to_a_month(ends: str, days: int) -> None:
    assert len(parse_plan_form(FORM | {"ends": ends}, None, "vi").sittings) == 2 * days


def test_a_written_session_takes_the_people_of_an_earlier_one() -> None:
    gone = replace(people()[84], mandate=False)  # A85, on whose behalf B1 came
    first = replace(people()[0], mandate=False, roles=())
    before = stored(plan(people=(first, *people()[1:84], gone, *people()[85:])))
    made = parse_plan_form(FORM, before, "vi")
    ids = {one.id for one in made.people}
    assert "A85" not in ids
    assert "B1" not in ids
    assert {"A2", "C1", "I1"} <= ids
    assert made.presiding is None
    assert parse_plan_form(FORM, BEFORE, "vi").presiding == "A1"


@pytest.mark.parametrize(
    ("wrong", "reason"),
    [
        ({"ends": "2026-12-29"}, "office.session_days_wrong"),
        ({"ends": "2027-02-01"}, "office.session_days_wrong"),
        ({"starts": "mai"}, "office.day_unreadable"),
        ({"name": " "}, "office.session_needs"),
        ({"council": ""}, "office.session_needs"),
        ({"kind": "other"}, "office.session_needs"),
    ],
)
def test_a_form_not_filled_in_is_refused(wrong: dict[str, str], reason: str) -> None:
    assert refused(lambda: parse_plan_form(FORM | wrong, None, "vi")) == reason


def test_a_group_keeps_its_leaders_or_is_listed_as_changed() -> None:
    hall, room = plan().rooms[0], Room(id="to1", name="Tổ 1", kind="group", groups=("T1",))
    before = stored(plan(rooms=(hall, replace(room, presiding="A2", secretary="A3"))))
    for file, leaders, listed in (
        (plan(rooms=(hall, room)), ("A2", "A3"), ()),
        (plan(rooms=(hall, room), people=people()[:2]), ("A2", None), ("Tổ 1",)),
        (plan(rooms=(hall, replace(room, groups=("T2",)))), (None, None), ("Tổ 1",)),
    ):
        new = with_leaders(file, before)
        assert (new.rooms[1].presiding, new.rooms[1].secretary) == leaders
        assert differences(before, new).rooms_changed == listed
