"""The made-up council's last papers. Its series go on from its register on paper."""

import tomllib
from datetime import date
from pathlib import Path
from typing import Any

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK, days_ago
from office.kit.changes import Change, change
from office.papers.outgoing import operations
from office.papers.outgoing.numbers import continue_series_from
from office.papers.outgoing.recipients import Delivery, deliveries_of, note_delivery
from office.papers.outgoing.series import next_number


def add_demo_papers(site: Site) -> None:
    payload = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, CLERK, site.now()) as tx:
        for series, last in payload["last"].items():
            continue_series_from(tx, series, days_ago(site, 0)[0].year, last)
    for paper in payload["papers"]:
        day, at = days_ago(site, paper.get("ago", 0))
        with change(site.office, CLERK, at) as tx:
            values = operations.EnteredPaper(
                series=paper["series"],
                title=paper["title"],
                signer=paper["signer"],
                recipients=paper["recipients"],
                drafter=paper.get("drafter", ""),
            )
            result = operations.enter(tx, values, CLERK.actor)
            if "ago" in paper:
                operations.issue(
                    tx,
                    result,
                    next_number(tx.connection, paper["series"], day, values["drafter"]),
                    None,
                )
                _follow(tx, result, paper, day)


def _follow(tx: Change, result: int, paper: dict[str, Any], day: date) -> None:
    if "annulled" in paper:
        operations.annul(tx, result, paper["annulled"])
        return
    copies = deliveries_of(tx.connection, [result])[result]
    for place, copy in enumerate(copies):
        state = Delivery.RECEIVED if place < paper.get("received", len(copies)) else Delivery.SENT
        reason = paper.get("refused", {}).get(copy.name, "")
        note_delivery(tx, copy, Delivery.REFUSED if reason else state, day, reason)
