"""A made-up year of reception: some earlier visits, and today's, with number 4 inside."""

from __future__ import annotations

import csv
from datetime import date, datetime, timedelta
from itertools import cycle, groupby
from pathlib import Path
from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.deadlines.counting import Deadlines
from office.kit.changes import change
from office.letters.reception import schedule, visiting
from office.letters.reception.rules import Repeat, Result, State, recurring
from office.letters.reception.tables import visits
from office.members.rules import roster_of
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from hub.meeting.people import Person
    from hub.settings import Settings
    from hub.web.visit import Site
    from office.kit.changes import Change

DAY = timedelta(days=1)
USUAL = {"starts": "07:30", "ends": "11:30", "kind": "regular", "note": ""}
USUAL |= {"place": "Trụ sở tiếp công dân tỉnh", "points": "Trụ sở UBND các xã miền núi"}


def add_demo_reception(site: Site) -> None:
    today, meeting = hall_time(site.now()).date(), site.at_hand()
    hosts = cycle(meeting.people[it.id] for it in roster_of(meeting) if it.leads)
    lines = csv.DictReader(Path(__file__).with_name("demo.csv").read_text("utf-8").splitlines())
    with change(site.office, CLERK, site.now()) as c:
        for ago, visitors in groupby(lines, lambda line: int(line["ago"])):
            day = _plan(c, today - ago * DAY, next(hosts))
            for line in visitors:
                _receive(c, site.doors.settings, day, line)
        works, first = Deadlines(c.connection).works, today + 20 * DAY
        for coming in recurring(first, first + 160 * DAY, Repeat.MONTHLY_DATE, works):
            _plan(c, coming, next(hosts))


def _plan(c: Change, day: date, host: Person) -> int:
    values = {**USUAL, "day": day, "person": host.id, "host": schedule.host_named(host)}
    return schedule.plan(c, values, Repeat.ONCE, None)[0]


def _receive(c: Change, settings: Settings, day: int, line: dict[str, str]) -> None:
    typed = {it: line[it] for it in ("hour", "name", "address", "kind", "subject", "body", "said")}
    people, result = int(line["people"]), line["result"]
    typed["representatives"] = line["name"] if people > 1 else ""
    typed["point"] = f"Điểm cầu {line['address']}" if result == "online" else ""
    typed["papers"] = "Đơn 2 trang, 6 ảnh; trả lại bản gốc" if line["said"] else ""
    visit = visiting.arrive(c, settings, day, {**typed, "people": people})
    if result in ("", "online"):
        return
    then = datetime.fromisoformat(f"{schedule.read(c.connection, day)['day']}T{line['hour']}")
    called_at = int(then.replace(tzinfo=HALL_ZONE).timestamp() + 120) * SECOND
    c.update(visits, visit, state=State.CALLED, called_at=called_at)
    if result in tuple(Result):
        visiting.conclude(c, settings, visit, result)
