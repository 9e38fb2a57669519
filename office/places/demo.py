"""The communes of the made-up province, and four that they took over in July 2025."""

from __future__ import annotations

import csv
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from office.kit.changes import change
from office.kit.derived_columns import keys_of
from office.places.tables import communes
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from hub.web.visit import Site

PRESENT = {"first_day": date(2025, 7, 1), "last_day": None}
PAST = {"first_day": None, "last_day": date(2025, 6, 30)}


def add_demo_communes(site: Site) -> None:
    groups = dict(enumerate((one.name for one in site.at_hand().groups.values()), 1))
    lines = Path(__file__).with_name("demo.csv").read_text("utf-8").splitlines()
    made: dict[str, int] = {}
    with change(site.office, CLERK, site.now()) as c:
        for line in csv.DictReader(lines):
            group, successor = groups.get(int(line.pop("group") or 0), ""), line.pop("successor")
            days = PAST if successor else PRESENT
            row = {**line, **days, "group_name": group, "successor": made.get(successor)}
            row["successor_name"] = successor
            made.setdefault(line["name"], c.insert(communes, **row, **keys_of(communes, row)))
