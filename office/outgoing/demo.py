"""The made-up council's last papers. Its series go on from its register on paper."""

from __future__ import annotations

import tomllib
from pathlib import Path
from typing import TYPE_CHECKING, Any

from office.kit.changes import change
from office.outgoing import flow
from office.outgoing.numbers import go_on_from
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.series import next_number
from office.registers.demo import CLERK, days_ago

if TYPE_CHECKING:
    from datetime import date

    from hub.web.visit import Site
    from office.kit.changes import Change


def add_demo_papers(site: Site) -> None:
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, CLERK, site.now()) as c:
        for series, last in told["last"].items():
            go_on_from(c, series, days_ago(site, 0)[0].year, last)
    for paper in told["papers"]:
        day, at = days_ago(site, paper.get("ago", 0))
        with change(site.office, CLERK, at) as c:
            values = {name: paper[name] for name in ("series", "title", "signer", "recipients")}
            drafter = paper.get("drafter", "")
            made = flow.enter(c, values | {"drafter": drafter}, CLERK.actor)
            if "ago" in paper:
                flow.issue(c, made, next_number(c.connection, paper["series"], day, drafter), None)
                _follow(c, made, paper, day)


def _follow(c: Change, made: int, paper: dict[str, Any], day: date) -> None:
    if "annulled" in paper:
        flow.annul(c, made, paper["annulled"])
        return
    copies = deliveries_of(c.connection, [made])[made]
    for place, one in enumerate(copies):
        state = Delivery.RECEIVED if place < paper.get("received", len(copies)) else Delivery.SENT
        why = paper.get("refused", {}).get(one.name, "")
        note_delivery(c, one, Delivery.REFUSED if why else state, day, why)
