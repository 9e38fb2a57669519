"""The order of the day, and how a time is said."""

from datetime import date, datetime, time

import pytest

from office.home.today.rules import by_heading, join_backlog, plan_day, when
from office.kit.navigation import area_finder
from office.kit.today import Todo

NOW = datetime(2026, 11, 30, 9, 20)  # a Monday
TODAY = NOW.date()


def todo(**fields: object) -> Todo:
    return Todo(title="", path="", act="", **fields)


def test_things_stand_under_their_headings_the_most_urgent_first() -> None:
    wanted = {
        "today": [
            *(
                todo(urgent=True, due=date(2026, 12, 20)),
                todo(urgent=True, due=TODAY),
            ),
            *(todo(due=TODAY, hour=time(11)), todo(due=TODAY, hour=time(16))),
            *(todo(due=date(2026, 11, 2)), todo(due=TODAY)),
        ],
        "week": [todo(due=date(2026, 12, 1)), todo(due=date(2026, 12, 7))],
        "undated": [todo()],
        "later": [todo(due=date(2026, 12, 8))],
        "running": [todo(running=True)],
        "waiting": [todo(due=TODAY, waiting=True)],
    }
    assert by_heading([one for some in wanted.values() for one in some][::-1], TODAY) == wanted


def test_each_to_do_stands_once_and_only_five_are_unfolded() -> None:
    def at(path: str, day: int, **fields: object) -> Todo:
        return Todo(title="", path=path, act="", due=date(2026, 11, day), **fields)

    late = [at(f"/office/tasks/{day}", day) for day in range(1, 8)]
    others = at("/office/petitions/3?x=1", 30), at("/office/sessions/2/seats", 29), at("/x", 30)
    meetings = [at("/office/reception", 30, hour=time(hour), appointment=True) for hour in (8, 14)]
    idle = todo(running=True), todo(waiting=True, appointment=True, due=TODAY)
    plan = plan_day([*idle, *meetings[::-1], *others, *late], TODAY, area_finder())
    assert (plan.appointments, plan.urgent, plan.first) == (meetings, late[:5], meetings[0])
    assert plan.areas == [
        ("meetings", [others[1]], 1),
        ("voters", [others[0]], 0),
        ("follow_up", late[5:], 2),
        ("today", [others[2]], 0),
    ]
    assert (*plan.running, *plan.waiting) == idle
    mixed = at("/office/petitions", 29, parts=(others[0], late[0]))
    assert plan_day([*late[:5], mixed], TODAY, area_finder()).areas == [("today", [mixed], 1)]
    assert plan_day([], TODAY, area_finder()).first is None


@pytest.mark.parametrize(
    ("one", "said"),
    [
        (todo(), ("", "", False)),
        (todo(urgent=True), ("Bây giờ", "", False)),
        (todo(urgent=True, due=date(2026, 12, 3)), ("Bây giờ", "", False)),
        (todo(waiting=True), ("Đang chờ", "", False)),
        (todo(due=TODAY), ("Hôm nay", "", False)),
        (todo(due=TODAY, hour=time(9, 19)), ("09:19", "đã quá giờ", True)),
        (todo(due=TODAY, hour=time(8), until=time(11)), ("08:00", "đang diễn ra", False)),
        (todo(due=TODAY, hour=time(8), until=time(9, 20)), ("08:00", "đã quá giờ", True)),
        (todo(due=TODAY, hour=time(10), until=time(11)), ("10:00", "còn 40 phút", False)),
        (todo(due=TODAY, hour=time(10)), ("10:00", "còn 40 phút", False)),
        (todo(due=TODAY, hour=time(11, 30)), ("11:30", "còn 2 giờ", False)),
        (todo(due=TODAY, hour=time(16, 30)), ("16:30", "trong ngày", False)),
        (todo(due=date(2026, 11, 29)), ("Quá hạn 1 ngày", "", True)),
        (todo(due=date(2027, 1, 5), hour=time(8)), ("Thứ Ba 5/1/2027", "08:00", False)),
    ],
)
def test_a_time_is_said_as_seen_from_now(one: Todo, said: tuple[str, str, bool]) -> None:
    assert when("vi", NOW, one) == said


def test_old_overdue_work_is_one_line_with_the_earliest_deadline() -> None:
    new, oldest = todo(due=TODAY), date(2025, 3, 1)
    old = (
        todo(backlog=True, due=date(2026, 1, 5)),
        todo(backlog=True),
        todo(backlog=True, due=oldest),
    )
    assert join_backlog([new], "vi") == [new]
    first, line = join_backlog([*old, new], "vi")
    assert (first, line.parts, line.due) == (new, old, oldest)
