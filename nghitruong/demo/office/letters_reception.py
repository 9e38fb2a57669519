"""A made-up year of reception: some earlier visits, and today's, with number 4 inside."""

import csv
from datetime import date, datetime, timedelta
from itertools import cycle, groupby
from pathlib import Path

from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.meeting.people import Person
from hub.meeting.rules.day_count import HALL_ZONE
from hub.settings import Settings
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.letters.reception import operations, schedule
from office.casework.letters.reception.rules import Repeat, Result, State, recurring
from office.casework.letters.reception.tables import visits
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change, change
from office.sessions.members.rules import roster_of

DAY = timedelta(days=1)
USUAL = {"starts": "07:30", "ends": "11:30", "kind": "regular", "note": ""}
USUAL |= {"place": "Trụ sở tiếp công dân tỉnh", "points": "Trụ sở UBND các xã miền núi"}


def add_demo_reception(site: Site) -> None:
    today, meeting = localtime(site.now()).date(), site.at_hand()
    hosts = cycle(meeting.people[delegate.id] for delegate in roster_of(meeting) if delegate.leads)
    lines = csv.DictReader(Path(__file__).with_suffix(".csv").read_text("utf-8").splitlines())
    with change(site.office, CLERK, site.now()) as tx:
        for ago, visitors in groupby(lines, lambda line: int(line["ago"])):
            day = _plan(tx, today - ago * DAY, next(hosts))
            for line in visitors:
                _receive(tx, site.auth.settings, day, line)
        works, first = Deadlines(tx.connection).works, today + 20 * DAY
        for coming in recurring(first, first + 160 * DAY, Repeat.MONTHLY_DATE, works):
            _plan(tx, coming, next(hosts))


def _plan(tx: Change, day: date, host: Person) -> int:
    new = schedule.NewDay(**USUAL, day=day, person=host.id, host=schedule.host_named(host))
    return schedule.plan(tx, new, Repeat.ONCE, None)[0]


def _receive(tx: Change, settings: Settings, day: int, line: dict[str, str]) -> None:
    typed = {
        value: line[value]
        for value in ("hour", "name", "address", "kind", "subject", "body", "said")
    }
    people, result = int(line["people"]), line["result"]
    typed["representatives"] = line["name"] if people > 1 else ""
    typed["point"] = f"Điểm cầu {line['address']}" if result == "online" else ""
    typed["papers"] = "Đơn 2 trang, 6 ảnh; trả lại bản gốc" if line["said"] else ""
    visit = operations.arrive(tx, settings, day, **typed, people=people)
    if result in ("", "online"):
        return
    then = datetime.fromisoformat(f"{schedule.get_day(tx.connection, day).day}T{line['hour']}")
    called_at = int(then.replace(tzinfo=HALL_ZONE).timestamp() + 120) * SECOND
    tx.update(visits, visit, state=State.CALLED, called_at=called_at)
    if result in tuple(Result):
        operations.conclude(tx, settings, visit, result)
