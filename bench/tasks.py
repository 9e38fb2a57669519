"""How long each page of tasks and supervision takes with 20,000 tasks.

They are added to the demonstration's. A clerk, the head of a committee and a department's official
each start at their first page.
"""

from __future__ import annotations

import random
import re
from typing import TYPE_CHECKING

from bench.pages import filled, timed
from bench.petitions_made import BATCH, DAY, DAYS, LINES
from hub.cli.demo import open_demonstration
from hub.clock import hall_time
from office.kit.changes import change
from office.petitions.directory import Directory
from office.registers.demo import CLERK
from office.tasks import assigning, reporting
from office.tasks.rules import Source, Status
from tests.hub.served import a_hub

if TYPE_CHECKING:
    from datetime import date
    from pathlib import Path

    from hub.settings import Settings
    from office.kit.changes import Change

TASKS, ROUNDS, QUICK_ROUNDS = 20_000, 5, 1
LEFT_OPEN = 0.03  # of the tasks whose day is past
FOLLOWED = re.compile(r"/office/(tasks|work|supervision|ledger|kpi|resolution-life)")
SEARCHES = (
    "/office/counts",
    "/office/search?q=kè+sông",
    "/office/tasks?q=trạm+y+tế",
    "/office/tasks?page=300",
)
STARTS = {
    "VP01": ("/office", *SEARCHES),
    "HG017": ("/office",),
    "syt.lam": ("/office", "/office/counts"),
}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the time of each page, the slowest first. A quick run has a tenth of the tasks."""
    count, rounds = (TASKS // 10, QUICK_ROUNDS) if quick else (TASKS, ROUNDS)
    with a_hub(folder / "data", NGHITRUONG_LANGUAGE="vi") as hub:
        return {"tasks": count} | timed(filled(hub, fill, count), STARTS, FOLLOWED, rounds)


def fill(settings: Settings, count: int) -> None:
    """Five years of tasks. Most of those whose day is past are entered as done."""
    site, chance = open_demonstration(settings).site, random.Random(20)
    today = hall_time(site.now()).date()
    for first in range(0, count, BATCH):
        with change(site.office, CLERK, site.now()) as c:
            units = Directory(c.connection).units.values()
            bodies = [assigning.Body(it.name, it.id) for it in units if it.kind != "group"]
            for number in range(first, min(count, first + BATCH)):
                day = today - DAYS * (count - number) // count * DAY
                _add(c, chance, chance.sample(bodies, 2), day, today)
    site.office.dispose()


def _add(
    c: Change, chance: random.Random, bodies: list[assigning.Body], day: date, today: date
) -> None:
    words, due = chance.choice(LINES)["text"], day + chance.choice((15, 30, 90, 180)) * DAY
    source = chance.choice(list(Source))
    origin = assigning.Origin(source=source, subject="", source_title=f"Ngày {day}", quote=words)
    helping = tuple(bodies[1 : chance.randint(1, 2)])
    new = assigning.NewTask(title=words, lead=bodies[0], helping=helping, due=due, given_on=day)
    if due < today and chance.random() > LEFT_OPEN:
        done = min(today, due + chance.randint(-10, 3) * DAY)
        assigning.enter(c, origin, new, status=Status.DONE, done_on=done, reported_on=done)
        return
    task = assigning.give(c, origin, new)
    if chance.random() < 1 / 3:
        said = {"claim": Status.PARTLY_DONE, "text": "Đang thực hiện."}
        reporting.send(c, reporting.draft(c, task, bodies[0], on_paper=True, **said))
