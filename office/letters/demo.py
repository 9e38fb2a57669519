"""A dozen made-up letters, at every step of their way."""

from __future__ import annotations

import tomllib
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.audit import By
from hub.auth.doors import DAY
from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from office.kit.changes import change
from office.letters import flow, scans
from office.letters.identity import Identities, Writer
from office.letters.records import NewLetter, read, receive
from office.letters.rules import Act
from office.letters.tables import permits, steps
from office.outgoing import flow as outgoing
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.series import next_number
from office.outgoing.tables import outgoing as papers
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from datetime import date

    from hub.web.visit import Site
    from office.kit.changes import Change

ADMINISTRATOR, SENIOR = By("QT01", ""), By("VP02", "")


def add_demo_letters(site: Site) -> None:
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, ADMINISTRATOR, site.now()) as c:
        for person in (CLERK.actor, SENIOR.actor):
            c.insert(permits, id=person, granted_by=ADMINISTRATOR.actor, at=c.now - 90 * DAY)
    made: dict[str, int] = {}
    for one in told["letters"]:
        scan, looked = one.pop("scan", None), one.pop("look", "")
        name, one["earlier"] = one.pop("id", "-"), made.get(one.pop("earlier", ""))
        made[name] = letter = _add(site, one, told["signer"])
        if scan:
            scans.keep(site, CLERK, letter, scan["name"], scan["text"].encode())
        if looked:
            with change(site.office, SENIOR, site.now()) as c:
                writer = read(c.connection, letter)["writer"]
                Identities(c.connection, site.doors.settings).open(c, writer, "phone", looked)


def _add(site: Site, one: dict[str, Any], signer: str) -> int:
    at = site.now() - one.pop("ago") * DAY
    received, taken = hall_time(at).date(), one.pop("steps", ())
    signs = {"capacity": text(LANGUAGES[0], "letters.usual_capacity"), "signer": signer}
    with change(site.office, CLERK, at) as c:
        new = NewLetter(writer=Writer(**one.pop("writer")), received=received, **one)
        letter = receive(c, site.doors.settings, new)
        for step in taken:
            day, act = received + timedelta(days=step.pop("after")), Act(step.pop("act"))
            _issue(c, flow.take(c, letter, flow.Step(act=act, day=day, **signs, **step)), day)
    return letter


def _issue(c: Change, step: int, day: date) -> None:
    """Number a paper as of its day, though the made-up register has later ones already."""
    paper = c.connection.execute(select(papers).join(steps).where(steps.c.id == step)).first()
    if paper:
        free = next_number(c.connection, paper.series, day, "ĐT")
        outgoing.issue_as_written(c, paper.id, free.notation, day)
        for copy in deliveries_of(c.connection, [paper.id])[paper.id]:
            note_delivery(c, copy, Delivery.RECEIVED, day, "")
