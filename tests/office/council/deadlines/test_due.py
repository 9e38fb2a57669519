"""`nghitruong due`, and the counting against NumPy's calendar with its own list of days off."""

import json
import random
from datetime import date, timedelta

import numpy as np
import pytest

from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.rules import Rule
from office.council.deadlines.tables import days
from office.kit.changes import change
from office.kit.database.engine import open_office
from tests.hub.auth.hall import THE_HUB
from tests.nghitruong.cli.typed import asked, done, stopped

OFF = {
    2025: "01-01 01-27 01-28 01-29 01-30 01-31 04-07 04-30 05-01 05-02 09-01 09-02",
    2026: "01-01 01-02 02-16 02-17 02-18 02-19 02-20 04-27 04-30 05-01 08-31 09-01 09-02 11-24",
}
WORKED = ("2025-04-26", "2026-01-10", "2026-08-22")


def other_calendar() -> np.busdaycalendar:
    """NumPy knows no worked Saturday, so Saturdays work and all the others are holidays."""
    saturdays = np.arange("2025-01-04", "2027-01-01", 7, dtype="datetime64[D]").astype(str)
    off = [f"{year}-{day}" for year, its in OFF.items() for day in its.split()]
    return np.busdaycalendar("1111110", [*off, *(it for it in saturdays if it not in WORKED)])


def test_random_deadlines_equal_those_of_another_calendar():
    chance, ours, other = random.Random(20), Deadlines(None), other_calendar()
    for _ in range(2000):
        start, count = date(2025, 1, 1) + timedelta(chance.randrange(640)), chance.randint(1, 45)
        working = np.busday_offset(start, count, "backward", busdaycal=other)
        plain = np.busday_offset(start + timedelta(count), 0, "forward", busdaycal=other)
        found = (ours.by(Rule("", count, kind, ""), start).day for kind in (True, False))
        assert tuple(found) == (working.item(), plain.item()), (start, count)


def test_it_needs_no_record_and_follows_a_councils_calendar(tmp_path):
    data = ("--data", folder := tmp_path / "data")
    assert done(asked("due", "2026-08-28", "--working-days", "5", *data)) == "2026-09-09\n"
    assert done(asked("due", "5/10/2026", "--days", "45", *data)) == "2026-11-19\n"
    assert not folder.exists()
    folder.mkdir()
    office = open_office(folder)
    with change(office, THE_HUB, 0) as tx:
        tx.insert(days, day=date(2026, 11, 4), works=False, note="Bão")
    office.dispose()
    told = json.loads(done(asked("due", "2026-10-05", "--rule", "petition_local", "--json", *data)))
    assert (told["due"], told["days"]) == ("2026-11-05", 30)


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("31/2/2026 --days 1", "is no day"),
        ("9999-12-28 --days 9", "is no day"),
        ("2026-08-28 --working-days -1", "from 0 to"),
        ("2026-08-28 --rule soon", "petition_local"),
    ],
)
def test_what_it_cannot_count_is_named(tmp_path, words, said):
    assert said in stopped(asked("due", *words.split(), "--data", tmp_path))
