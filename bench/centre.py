"""How long each list of the centre and of feedback takes with 200,000 reports of five years.

They are added to the demonstration's in bulk, with reporters, photos and answers, past the change
log and the search's index. A clerk and a department's official follow every link; the portal is
asked past its cache. At the end `scripts/recount.py` counts a year and a month again from the
exports.
"""

import csv
import json
import random
import re
import subprocess
import sys
from collections.abc import Iterator
from functools import cache
from itertools import batched, islice
from pathlib import Path
from statistics import median
from typing import Any

import httpx
from sqlalchemy import ColumnElement, Connection, Table, func, select

from bench import centre_lists
from bench.machine import ROOT, processor_ns
from bench.pages import BARS, WAIT_SECONDS, filled, ms_of, reached
from bench.product import wait_for_portal
from bench.rounds import Unable
from db.engine import write
from hub.auth import service
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.demo.office.feedback_past import DAY, made_up, outcome, places_and_bodies
from office.casework.feedback.intake import new_case
from office.casework.feedback.rules import AnswerState, with_check_digit
from office.casework.feedback.tables import answers, cases, photos, reporters
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit
from office.oversight.centre.api_keys import keys
from office.oversight.centre.links import DESK, LIST, link
from office.oversight.centre.periods import YEAR, Period
from office.oversight.centre.rules import Category, Work
from tests.hub.served import Hub, a_hub
from tests.support.ports import free_port
from tests.support.servers import children

CASES, DAYS, BATCH = 200_000, 5 * 365, 5000
ROUNDS, QUICK_ROUNDS = 5, 1
CLERK, OFFICIAL = "VP01", "syt.lam"
CACHED = re.compile(r"/(feedback|open311)/")
FOLLOWED = re.compile(r"/office/(centre|feedback|cases)(?!.*(/file|/export|/photo/|print=))")


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the time of each list, the slowest first. A quick run has a tenth of the reports."""
    count, rounds = (CASES // 10, QUICK_ROUNDS) if quick else (CASES, ROUNDS)
    portal = {"NGHITRUONG_PORTAL": "serve", "NGHITRUONG_PORTAL_PORT": str(free_port())}
    with a_hub(folder / "data", None, NGHITRUONG_LANGUAGE="vi", **portal) as hub:
        filled(hub, fill, count)
        wait_for_portal(portal["NGHITRUONG_PORTAL_PORT"])
        year = Period.around(localtime(hub.clock.now()).date(), YEAR).before
        took = {name: _timed(hub, by, path, rounds) for name, by, path in _lists(hub, year)}
        with _browser(hub, CLERK) as clerk:
            recounted = _recounted(clerk, year, folder)
    each = dict(sorted(took.items(), key=lambda entry: -entry[1][0]))
    waited, worked = zip(*each.values(), strict=True)
    figures = {"slowest_ms": waited[0], "median_ms": median(waited), "most_cpu_ms": max(worked)}
    counted = {"cases": count, "pages": len(each), "recounted": recounted}
    return counted | figures | {"bars": BARS, "each_ms_and_cpu_ms": each}


def _browser(hub: Hub, person: str) -> httpx.Client:
    cookies = hub.cookies(person, service.Door.DESK)
    return httpx.Client(base_url=hub.url, cookies=cookies, timeout=WAIT_SECONDS)


def _lists(hub: Hub, year: Period) -> Iterator[tuple[str, httpx.Client, str]]:
    office, secret = open_office(hub.data), keys.new_secret()
    with change(office, ActingUser("hub", ""), hub.clock.now()) as tx:
        keys.add(tx, secret, "bench", keys.Purpose.DATA)
        body = tx.connection.scalar(select(unit.c.id).filter_by(name=centre_lists.BODY)) or 0
    office.dispose()
    clerks = *centre_lists.of_centre(year), *centre_lists.of_screening(year, body)
    for person, own in ((CLERK, clerks), (OFFICIAL, centre_lists.of_body())):
        with _browser(hub, person) as browser:
            linked = reached(browser, ("/office", "/office/counts"), FOLLOWED)
            for path in dict.fromkeys((*linked, *own, *centre_lists.SEARCHES)):
                yield f"{person} {path}", browser, path
    address = f"http://127.0.0.1:{hub.doors.settings.portal_port}"
    with httpx.Client(base_url=address, headers={"x-api-key": secret}, timeout=WAIT_SECONDS) as app:
        yield from ((f"portal {path}", app, path) for path in centre_lists.of_portal(year))


def _timed(hub: Hub, browser: httpx.Client, path: str, rounds: int) -> tuple[int, int]:
    """Return the wait and the processor's time, which a busy machine changes less."""
    took = []
    for round in range(rounds):
        before = _cpu_ms(hub)
        waited = ms_of(browser, f"{path}&uncached={round}" if CACHED.match(path) else path)
        took.append((int(waited), int(_cpu_ms(hub) - before)))
    return sorted(took)[rounds // 2]


def _cpu_ms(hub: Hub) -> float:
    assert hub.process is not None
    return sum(map(processor_ns, (hub.process.pid, *children(hub.process.pid)))) / 1e6


def _recounted(clerk: httpx.Client, year: Period, folder: Path) -> dict[str, object]:
    files, result = [folder / f"{entry}.csv" for entry in (year.before, year)], dict[str, object]()
    for file in files:
        export = link(f"{LIST}/file", work=Work.FEEDBACK, klass=Category.RECEIVED, period=file.stem)
        file.write_bytes(clerk.get(export).raise_for_status().content)
    for period in (year, Period.around(year.days[1])):
        script = [sys.executable, ROOT / "scripts" / "recount.py", *period.days, *files]
        again = json.loads(subprocess.check_output(list(map(str, script)), timeout=WAIT_SECONDS))
        shown = next(csv.DictReader(clerk.get(link(f"{DESK}/file", period=period)).iter_lines()))
        if any(int(shown[name]) != count for name, count in again.items()):
            raise Unable(f"the desk says {shown}, and the script {again}")
        result[str(period)] = again
    return result


def fill(settings: Settings, count: int) -> None:
    site = open_demonstration(settings).site
    with write(site.office) as connection:
        added = cases.c.id > connection.scalar(select(func.max(cases.c.id)))
        rows = _made_up(connection, count, site.now())
        for batch in batched(rows, BATCH, strict=False):
            connection.execute(cases.insert(), batch)
        _copy(connection, reporters, reporters.c.decides, added, key=cases.c.code)
        _copy(connection, photos, photos.c.answer.is_(None) & (photos.c.covered != ""), added)
        answered = added & cases.c.published_on.is_not(None)
        _copy(connection, answers, answers.c.state == AnswerState.PUBLISHED, answered)
    site.office.dispose()


def _copy(
    connection: Connection,
    table: Table,
    sample: ColumnElement[bool],
    takers: ColumnElement[bool],
    **own: ColumnElement[Any],
) -> None:
    """Give each of these cases a copy of one of the demonstration's rows."""
    subquery = select(table).where(sample).limit(1).subquery()
    values = {
        **{entry.name: entry for entry in subquery.c if entry.name != "id"},
        "feedback": cases.c.id,
        **own,
    }
    copies = select(*values.values()).select_from(cases.join(subquery, takers))
    if not connection.execute(table.insert().from_select(list(values), copies)).rowcount:
        raise Unable(f"the demonstration has no {table.name} to copy")


@cache
def words(title: str, place: str) -> str:
    """Working out the words for each row anew would take most of the filling's time."""
    return derived_values(cases, {"code": "", "title": title, "place": place, "village": ""})[
        "words"
    ]


def _made_up(connection: Connection, count: int, now: int) -> Iterator[dict[str, Any]]:
    chance, today = random.Random(21), localtime(now).date()
    (places, bodies), taken = (
        places_and_bodies(connection),
        {*connection.scalars(select(cases.c.code))},
    )
    codes = (
        with_check_digit(str(value)) for value in chance.sample(range(10**5, 9 * 10**5), 2 * count)
    )
    empty = dict.fromkeys(column.name for column in cases.c if column.nullable)
    for number, code in enumerate(islice((value for value in codes if value not in taken), count)):
        ago = DAYS * (count - number) // count
        day, due = today - ago * DAY, today - (ago - 7) * DAY
        row = empty | new_case(code) | made_up(chance, places, bodies)
        row |= {"received_at": now - ago * service.DAY, "received_on": day}
        row |= {"first_due": due, "due": due} | outcome(chance, day, due, today)
        yield row | {"words": f" {code}{words(row['title'], row['place'])}"}
