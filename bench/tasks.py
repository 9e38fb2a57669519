"""How long each page of tasks and supervision takes with 20,000 tasks.

They are added to the demonstration's. A clerk, the head of a committee and a department's official
each start at their first page.
"""

import random
import re
from datetime import date
from pathlib import Path

from bench.pages import filled, timed
from bench.petitions_made import BATCH, DAY, DAYS, LINES
from hub.clock import localtime
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.directory import Directory
from office.casework.tasks import operations, reports
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Source, Status
from office.kit.changes import Change, change
from office.kit.rights.bodies import Body
from tests.hub.served import a_hub

TASKS, ROUNDS, QUICK_ROUNDS = 20_000, 5, 1
LEFT_OPEN = 0.03  # of the tasks whose day is past
FOLLOWED = re.compile(r"/office/(tasks|work|supervision|ledger|kpi|library|resolution-life)")
SEARCHES = (
    "/office/counts",
    "/office/search?q=kè+sông",
    "/office/tasks?q=trạm+y+tế",
    "/office/tasks?page=300",
)
STARTS = {
    "VP01": ("/office", "/office/kpi", *SEARCHES),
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
    today = localtime(site.now()).date()
    for first in range(0, count, BATCH):
        with change(site.office, CLERK, site.now()) as tx:
            units = Directory(tx.connection).units.values()
            bodies = [Body(unit.name, unit.id) for unit in units if unit.kind != "group"]
            for number in range(first, min(count, first + BATCH)):
                day = today - DAYS * (count - number) // count * DAY
                _add(tx, chance, chance.sample(bodies, 2), day, today)
    site.office.dispose()


def _add(tx: Change, chance: random.Random, bodies: list[Body], day: date, today: date) -> None:
    words, due = chance.choice(LINES)["text"], day + chance.choice((15, 30, 90, 180)) * DAY
    source = chance.choice([one for one in Source if one != "outline"])  # that needs a notice
    origin = Origin(source=source, subject="", source_title=f"Ngày {day}", quote=words)
    helping = tuple(bodies[1 : chance.randint(1, 2)])
    new = operations.NewTask(title=words, lead=bodies[0], helping=helping, due=due, given_on=day)
    if due < today and chance.random() > LEFT_OPEN:
        done = min(today, due + chance.randint(-10, 3) * DAY)
        operations.enter(tx, origin, new, status=Status.DONE, done_on=done, reported_on=done)
        return
    task = operations.give(tx, origin, new)
    if chance.random() < 1 / 3:
        reports.send(
            tx,
            reports.draft(
                tx, task, bodies[0], on_paper=True, claim=Status.PARTLY_DONE, text="Đang thực hiện."
            ),
        )
