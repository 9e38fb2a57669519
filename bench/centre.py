"""How long each list of the centre and of feedback takes with 200,000 reports of five years.

They are added to the demonstration's in bulk, past the change log and the search's index. A clerk
and a department's official each start at their first page.
"""

from __future__ import annotations

import random
import re
from functools import cache
from itertools import islice
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from bench.pages import filled, timed
from db.engine import write
from hub.auth import doors
from hub.cli.demo import open_demonstration
from hub.clock import hall_time
from office.centre.links import DESK, RATINGS, link, list_link
from office.centre.periods import YEAR, Period
from office.centre.rules import Klass, Work
from office.centre.selection import SORTS
from office.feedback.demo_past import DAY, made_up, outcome, places_and_bodies
from office.feedback.receiving import new_case
from office.feedback.rules import with_check_digit
from office.feedback.tables import cases
from office.kit.derived_columns import keys_of
from tests.hub.served import a_hub

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

    from sqlalchemy import Connection

    from hub.settings import Settings

CASES, DAYS, BATCH = 200_000, 5 * 365, 5000
ROUNDS, QUICK_ROUNDS = 5, 1
BARS = {"slowest_ms": 300}
FOLLOWED = re.compile(r"/office/(centre|feedback|cases)(?!.*(/file|/export|/photo/|print=))")


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the time of each page, the slowest first. A quick run has a tenth of the reports."""
    count, rounds = (CASES // 10, QUICK_ROUNDS) if quick else (CASES, ROUNDS)
    with a_hub(folder / "data", NGHITRUONG_LANGUAGE="vi") as hub:
        filled(hub, fill, count)
        last_year = Period.around(hall_time(hub.clock.now()).date(), YEAR).before
        starts = {
            "VP01": ("/office", "/office/counts", *hardest(last_year)),
            "syt.lam": ("/office", "/office/counts"),
        }
        return {"cases": count} | timed(hub, starts, FOLLOWED, rounds) | {"bars": BARS}


def hardest(year: Period) -> Iterator[str]:
    """Yield what only a form leads to: a whole year, every class and order, a late page."""
    for path in (DESK, RATINGS):
        yield from (link(path, period=year, scope=it) for it in ("", "commune:1", "body:Sở Y tế"))
    yield from (list_link(Work.FEEDBACK, year, it) for it in Klass)
    yield list_link(Work.FEEDBACK, None, Klass.OVERDUE)
    yield from (list_link(Work.FEEDBACK, year, Klass.DUE, sort=it, page=300) for it in SORTS)
    yield list_link(Work.FEEDBACK, year, Klass.DUE, step="prove")


def fill(settings: Settings, count: int) -> None:
    site = open_demonstration(settings).site
    with write(site.office) as connection:
        rows = _made_up(connection, count, site.now())
        while batch := list(islice(rows, BATCH)):
            connection.execute(cases.insert(), batch)
    site.office.dispose()


@cache
def words(title: str, place: str) -> str:
    """Working out the words for each row anew would take most of the filling's time."""
    return keys_of(cases, {"code": "", "title": title, "place": place, "village": ""})["words"]


def _made_up(connection: Connection, count: int, now: int) -> Iterator[dict[str, Any]]:
    chance, today = random.Random(21), hall_time(now).date()
    (places, bodies), taken = (
        places_and_bodies(connection),
        {*connection.scalars(select(cases.c.code))},
    )
    codes = (with_check_digit(str(it)) for it in chance.sample(range(10**5, 9 * 10**5), 2 * count))
    empty = dict.fromkeys(it.name for it in cases.c if it.nullable)
    for number, code in enumerate(islice((it for it in codes if it not in taken), count)):
        ago = DAYS * (count - number) // count
        day, due = today - ago * DAY, today - (ago - 7) * DAY
        row = empty | new_case(code) | made_up(chance, places, bodies)
        row |= {"received_at": now - ago * doors.DAY, "received_on": day}
        row |= {"first_due": due, "due": due} | outcome(chance, day, due, today)
        yield row | {"words": f" {code}{words(row['title'], row['place'])}"}
