"""What has lately reached the made-up council, after the last line of its book on paper."""

import csv
from datetime import timedelta
from pathlib import Path
from typing import Any

from hub.auth import accounts
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK, days_ago
from office.kit.changes import change
from office.kit.rights import Actor
from office.papers.incoming import book
from office.papers.incoming.book import assign

LAST_ON_PAPER = "4210"


def add_demo_arrivals(site: Site) -> None:
    names = accounts.names(site.auth)
    lines = Path(__file__).with_suffix(".csv").read_text("utf-8").splitlines()
    for place, line in enumerate(csv.DictReader(lines)):
        day, at = days_ago(site, int(line.pop("ago")))
        due, person = line.pop("due"), line.pop("to")
        values: dict[str, Any] = {
            **line,
            "arrived": day,
            "dated": day - timedelta(days=1),
            "due": None,
        }
        with change(site.office, CLERK, at) as tx:
            if not place:
                book.IMPORTER.add(tx, Actor(CLERK.actor), values | {"serial": LAST_ON_PAPER})
                continue
            result = book.enter(tx, book.ReceivedPaper(**values), CLERK.actor)
            row = book.read_paper(tx.connection, result)
            if person:
                due_on = day + timedelta(days=int(due))
                assign(tx, row, assignee=person, handler=names.get(person, person), due=due_on)
