"""What is to be done before a session sits, in order."""

from datetime import date, time

from msgspec.structs import replace

from hub.auth.accounts import Account
from hub.meeting.kinds import ItemKind, Stage
from hub.meeting.people import Person, Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.meeting import Item, Meeting, Room, Seat, SeatPlan, Session, Sitting
from office.sessions.session.start.hooks import ChecklistItem, Phase
from office.sessions.session.start.rules import (
    by_year,
    checklist,
    day_and_hour,
    desk_step,
    is_preparing,
    needed_by,
    next_item,
    staff_steps,
)

AN = Person(id="A1", name="Lê An", roles=(Role.DELEGATE,), mandate=True, seat="S1")
CLERK = Person(id="C1", name="Võ Thư", roles=(Role.CLERK,))
PLAN = SeatPlan(width=10, height=10, seats=(Seat(id="S1", label="S1", x=1, y=1),))
ITEM = Item(id="1", title="Khai mạc")
READY = Meeting(items={"1": ITEM}, people={"A1": AN, "C1": CLERK}, plan=PLAN, agenda=("1",))


def account(person: str, *, card: bool = True, pin: bool = True) -> Account:
    return Account(
        person=person, name="", login=person, number=None, standing=frozenset(),
        has_password=False, has_totp=False, has_pin=pin, has_card=card,
        language=None, theme=None, closed=False,
    )  # fmt: skip


def next_of(meeting: Meeting, accounts: list[Account], displays: int) -> str:
    known = {one.person: one for one in accounts}
    steps = checklist(meeting, "/s", known, displays)
    return next((step.key for step in steps if not step.done), "nothing")


def test_the_list_goes_from_the_agenda_to_the_displays() -> None:
    both = [account("A1"), account("C1", card=False, pin=False)]
    assert next_of(Meeting(), [], 0) == "agenda"
    assert next_of(Meeting(items={"1": ITEM}, agenda=("1",)), [], 0) == "people"
    assert next_of(READY, [account("A1")], 0) == "accounts"
    closed = [replace(account(person), closed=person == "C1") for person in READY.people]
    assert next_of(READY, closed, 0) == "accounts"
    unseated = replace(READY, people={"A1": replace(AN, seat="S9"), "C1": CLERK})
    assert next_of(unseated, both, 0) == "seats"
    assert next_of(READY, [account("A1", pin=False), both[1]], 0) == "cards"
    assert next_of(READY, both, 0) == "displays"
    assert next_of(READY, both, 1) == "nothing"


def test_only_those_who_come_by_a_seat_need_a_card() -> None:
    known = {"A1": account("A1"), "C1": account("C1", card=False, pin=False)}
    steps = {step.key: step for step in checklist(READY, "/s", known, 1)}
    assert (steps["cards"].count, steps["cards"].whole) == (1, 1)


def test_where_groups_discuss_the_delegates_have_to_be_shared_out() -> None:
    discussed = replace(ITEM, kind=ItemKind.GROUP_DISCUSSION)
    meeting = replace(READY, items={"1": discussed})
    known = [account("A1"), account("C1")]
    assert next_of(meeting, known, 1) == "groups"
    room = Room(id="to1", name="Tổ 1", kind="group", members=("A1",))
    assert next_of(replace(meeting, rooms={"to1": room}), known, 1) == "nothing"


def test_sessions_stand_under_their_years_the_latest_first() -> None:
    days = ("2025-07-09", "", "2026-01-01", "2025-12-31")
    years = by_year(enumerate(Outline(session=Session(starts=day)) for day in days))
    numbers = [(year, [number for number, _ in held]) for year, held in years]
    assert numbers == [("2026", [2]), ("2025", [0, 3]), ("", [1])]


def test_without_a_chair_the_last_line_is_never_done() -> None:
    last = desk_step(replace(READY, rooms={"hall": Room(id="hall", name="")}), "/s", {}, 1, "")
    assert (last.key, last.done) == ("chair", False)


def test_groups_without_leader_or_secretary_are_named_and_hold_nothing_up() -> None:
    led = Room(id="1", name="Tổ 1", kind="group", members=("A1",), presiding="A1", secretary="C1")
    rooms = {"1": led, "2": Room(id="2", name="Tổ 2", kind="group")}
    items = {"1": replace(ITEM, kind=ItemKind.GROUP_DISCUSSION)}
    steps = checklist(replace(READY, items=items, rooms=rooms), "/s", {}, 1)
    assert [(one.name, one.done) for one in steps if one.how == "unled"] == [("Tổ 2", True)]


def test_preparation_is_urged_only_before_and_between_sittings() -> None:
    def urged(session, *stages):
        sittings = {it: Sitting(id="", title="", starts="", ends="", stage=it) for it in stages}
        return is_preparing(Meeting(session=Session(stage=session), sittings=sittings))

    assert urged(Stage.PLANNED)
    assert urged(Stage.OPEN, Stage.CLOSED, Stage.PLANNED)
    assert not urged(Stage.OPEN, Stage.OPEN, Stage.PLANNED)
    assert not urged(Stage.OPEN, Stage.SUSPENDED, Stage.PLANNED)
    assert not urged(Stage.OPEN, Stage.CLOSED)
    assert not urged(Stage.CLOSED, Stage.PLANNED)


def test_steps_are_needed_by_the_next_sitting_or_at_once() -> None:
    def due(*stages: Stage) -> object:
        sittings = {
            str(n): Sitting(id="", title="", starts=f"2026-12-0{n}T08:00", ends="", stage=stage)
            for n, stage in enumerate(stages, 2)
        }
        meeting = Meeting(session=Session(starts="2026-12-01"), sittings=sittings)
        return day_and_hour(needed_by(meeting))

    assert due() == (date(2026, 12, 1), None)
    assert due(Stage.CLOSED, Stage.PLANNED, Stage.PLANNED) == (date(2026, 12, 3), time(8))
    assert due(Stage.OPEN, Stage.PLANNED) == (None, None)


def test_a_clerk_who_is_not_listed_is_told_so_though_a_colleague_is() -> None:
    def states(clerk: str | None) -> dict[str, str]:
        return {step.key: step.how for step in staff_steps(READY, "/s", clerk) if not step.done}

    assert states("C1") == states(None) == {"venue": "missing", "secretary": "missing"}
    assert states("C2")["clerk"] == "unlisted"


def test_a_closed_session_skips_its_preparation_and_an_archived_one_proposes_nothing() -> None:
    blank = dict.fromkeys(("title", "detail", "act", "path"), "")
    notice = ChecklistItem(phase=Phase.NOTICE, done=False, optional=True, **blank)
    displays = ChecklistItem(phase=Phase.HALL, done=False, **blank)
    minutes = ChecklistItem(phase=Phase.RECORD, done=False, **blank)
    archive = ChecklistItem(phase=Phase.ARCHIVE, done=True, **blank)
    closed = replace(READY, session=Session(stage=Stage.CLOSED))
    assert next_item(READY, [notice, displays, minutes]) == displays
    assert next_item(closed, [notice, displays, minutes]) == minutes
    assert next_item(closed, [displays, minutes, archive]) is None
