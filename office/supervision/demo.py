"""The made-up council's supervisions, each at another step. The second is on its visits."""

from __future__ import annotations

import tomllib
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Any

from hub.clock import hall_time
from office.kit.changes import change
from office.kit.derived_columns import blank
from office.petitions.directory import Directory
from office.registers.demo import CLERK
from office.supervision.tables import bodies, members, supervisions

if TYPE_CHECKING:
    from hub.web.visit import Site
    from office.kit.changes import Change

DAY = timedelta(days=1)


def add_demo_supervisions(site: Site) -> None:
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, CLERK, site.now()) as c:
        directory = Directory(c.connection)
        for one in told["supervisions"]:
            _add(c, site, directory, one)


def _add(c: Change, site: Site, directory: Directory, told: dict[str, Any]) -> int:
    today, people = hall_time(c.now).date(), site.at_hand().people
    row = {name: told.get(name, "") for name in blank(supervisions)} | {"owner": CLERK.actor}
    row |= {name: today + days * DAY for name, days in told["days"].items()}
    made = int(c.insert(supervisions, **row, unit=directory.body(row["overseer"])["unit"]))
    for at, one in enumerate(people[it] for it in told["people"] if it in people):
        rank = "member" if at > told["deputies"] else "deputy" if at else "head"
        c.insert(
            members, supervision=made, person=one.id, name=one.name, title=one.title, rank=rank
        )
    for name in told["bodies"]:
        c.insert(bodies, supervision=made, **directory.body(name))
    return made
