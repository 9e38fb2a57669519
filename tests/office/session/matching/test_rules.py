"""However rows move, an id stays with its person, and what is unsure is asked."""

import random

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.people import Person
from hub.meeting.sitting.plan_checks import refuse_wrong_plan
from hub.meeting.state.meeting import Meeting, Session
from office.session.matching.rules import NEW, MatchResult, existing_people, match_people
from office.session.reading import read_session
from office.session.reading.commands import plan_of
from tests.hub.meeting.sentences import plan
from tests.office.conftest import ROOT


def rows(*written: str) -> tuple[Person, ...]:
    """Return delegates written as `name/group`, numbered and seated by their rows."""
    parts = (one.partition("/") for one in written)
    return tuple(
        Person(id=f"DB{row:03}", name=name, group=group, mandate=True, seat=f"A{row}")
        for row, (name, _, group) in enumerate(parts, 1)
    )


def again(before: tuple[Person, ...], now: tuple[Person, ...], **answers: str) -> MatchResult:
    known = existing_people({}, [Meeting(people={one.id: one for one in before})])
    return match_people(plan(people=now), known, answers)


def test_whoever_comes_goes_or_moves_no_id_changes_hands() -> None:
    pool = [f"{name}/{group}" for name in ("Lê Hùng", "Lê Hưng", "Võ Thị An") for group in "123"]
    chance = random.Random(1)
    for _ in range(300):
        before, now = (rows(*chance.sample(pool, chance.randint(1, 9))) for _ in range(2))
        had = {(one.name, one.group): one.id for one in before}
        after = again(before, now).plan.people
        assert len({one.id for one in after}) == len(now)
        for one in after:
            assert had.get((one.name, one.group)) == (one.id if one.id in had.values() else None)


@pytest.mark.parametrize(
    "written", ["Lê Văn Hưng/1", "Le Van Hung/1", "Lê Hùng/1", "Lê Văn Hùng/2"]
)
def test_a_name_alike_or_another_group_is_asked_about(written: str) -> None:
    before, now = rows("Lê Văn Hùng/1"), rows(written)
    assert again(before, now).open
    assert again(before, now, DB001="admin").open
    for answer, id in (("DB001", "DB001"), (NEW, "DB002")):
        match = again(before, now, DB001=answer)
        assert (match.open, match.plan.people[0].id) == ((), id)


def test_a_changed_post_makes_nobody_else_when_only_one_list_has_groups() -> None:
    before, now = (replace(rows(it)[0], title="Giám đốc") for it in ("Lê Hùng", "Lê Hùng/2"))
    assert again((before,), (now,)).doubts == ()
    assert again((before,), (replace(now, title="Bí thư"),)).doubts == ()


def next_term(before: tuple[Person, ...], now: tuple[Person, ...], **years: str) -> MatchResult:
    last = Meeting(session=Session(term="I"), people={one.id: one for one in before})
    return match_people(plan(people=now), existing_people({}, [last], "II"), {}, years=years)


@pytest.mark.parametrize("group", ["1", "2"])
@pytest.mark.parametrize(
    ("stored", "born", "year", "proposed"),
    [
        ("1963-02-01", "1963-02-01", "", []),
        ("1963-02-01", None, "1963", []),
        ("1963-02-01", "1994-02-01", "", [NEW]),
        ("1963-02-01", "1963-02-02", "", [NEW]),
        ("1963", None, "1994", [NEW]),
        ("1963-02-01", None, "", [None]),
        (None, None, "", [None]),
    ],
)
def test_in_a_new_term_only_the_date_of_birth_is_evidence(group, stored, born, year, proposed):
    before, now = rows("Trần Thị Bình/1")[0], rows(f"Trần Thị Bình/{group}")[0]
    match = next_term((replace(before, born=stored),), (replace(now, born=born),), DB001=year)
    assert [doubt.likely for doubt in match.open] == proposed
    assert (match.plan.people[0].id == "DB001") == (not proposed)


@pytest.mark.parametrize(
    ("stored", "born", "group", "title", "proposed"),
    [
        ("1980", "1980-12-12", "3", "Thợ mộc", [None]),
        ("1980-12-12", "1980", "3", "Thợ mộc", [None]),
        ("1980", "1980-12-12", "1", "Thợ mộc", []),
        ("1980", "1980-12-12", "3", "TRƯỞNG BAN", []),
        ("1980-12-12", "1980-12-12", "3", "Thợ mộc", []),
    ],
)
def test_a_year_of_birth_needs_the_same_group_or_title(stored, born, group, title, proposed):
    before, now = rows("Lê Văn Cường/1")[0], rows(f"Lê Văn Cường/{group}")[0]
    before, now = replace(before, title="Trưởng ban"), replace(now, title=title)
    match = next_term((replace(before, born=stored),), (replace(now, born=born),))
    assert [doubt.likely for doubt in match.open] == proposed
    assert (match.plan.people[0].id == "DB001") == (not proposed)


def test_an_unchanged_row_of_the_same_term_does_not_outweigh_another_date_of_birth() -> None:
    [before] = rows("Trần Thị Bình/1")
    match = again((replace(before, born="1963-02-01"),), (replace(before, born="1994-02-01"),))
    assert [doubt.likely for doubt in match.open] == [NEW]


def test_85_re_elected_namesakes_with_dates_of_birth_raise_no_question() -> None:
    listed = enumerate(rows(*["Lê Hùng/1"] * 85), 1910)
    before = tuple(replace(one, born=f"{year}-01-01") for year, one in listed)
    pairs = zip(before, reversed(before), strict=True)
    match = next_term(before, tuple(replace(one, id=row.id, group="2") for row, one in pairs))
    assert match.doubts == ()
    assert {one.id: one.born for one in match.plan.people} == {one.id: one.born for one in before}


def test_namesakes_are_quoted_by_their_order_and_not_by_made_up_ids() -> None:
    match = again(rows("Lê Hùng", "Lê Hùng"), rows("Võ An", "Lê Hùng", "Lê Hùng"))
    assert [one.said for one in match.open] == ["Lê Hùng (1/2)", "Lê Hùng (2/2)"]


def test_capitals_and_the_place_of_a_tone_make_nobody_else() -> None:
    assert again(rows("Lê Thị Hoà"), rows("LÊ THỊ  HÒA")).plan.people[0].id == "DB001"


def test_namesakes_of_one_group_are_asked_about_once_they_move() -> None:
    before, now = rows("Lê An", "Lê An"), rows("Võ Bình", "Lê An", "Lê An")
    assert not again(before, before).doubts
    assert [doubt.row for doubt in again(before, now).open] == ["DB002", "DB003"]
    with pytest.raises(UserError):
        again(before, now, DB002="DB001", DB003="DB001")


def test_of_an_id_that_two_have_had_the_account_says_whose_it_is() -> None:
    [old] = rows("Lê An")
    known = existing_people({old.id: "Võ Thị Bình"}, [Meeting(people={old.id: old})])
    for name, id in (("Lê An", "DB002"), ("Võ Thị Bình", "DB001")):
        assert (
            match_people(plan(people=(replace(old, name=name),)), known, {}).plan.people[0].id == id
        )


def test_every_mention_of_a_person_follows_the_id() -> None:
    whole = plan_of(read_session((ROOT / "nghitruong/demo/council.json").read_bytes()).plan)
    moved = match_people(whole, existing_people({one.id: "?" for one in whole.people}, []), {}).plan
    refuse_wrong_plan(moved)
    said = repr(moved)
    assert [one.id for one in whole.people if one.mandate and repr(one.id) in said] == []
