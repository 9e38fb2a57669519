"""The communes of the made-up province, and four that they took over in July 2025."""

import csv
from datetime import date
from pathlib import Path

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.council.places.tables import communes
from office.kit.changes import change
from office.kit.derived_columns import derived_values

PRESENT = {"first_day": date(2025, 7, 1), "last_day": None}
PAST = {"first_day": None, "last_day": date(2025, 6, 30)}


def add_demo_communes(site: Site) -> None:
    groups = dict(enumerate((entry.name for entry in site.at_hand().groups.values()), 1))
    lines = Path(__file__).with_suffix(".csv").read_text("utf-8").splitlines()
    result: dict[str, int] = {}
    with change(site.office, CLERK, site.now()) as tx:
        for line in csv.DictReader(lines):
            group, successor = groups.get(int(line.pop("group") or 0), ""), line.pop("successor")
            days = PAST if successor else PRESENT
            row = {**line, **days, "group_name": group, "successor": result.get(successor)}
            row["successor_name"] = successor
            result.setdefault(
                line["name"], tx.insert(communes, **row, **derived_values(communes, row))
            )
