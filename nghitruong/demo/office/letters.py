"""A dozen made-up letters, at every step of their way."""

import tomllib
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.letters import operations, scans
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.rules import Act
from office.casework.letters.store import NewLetter, get_letter, receive
from office.casework.letters.tables import permits, steps
from office.kit.changes import Change, change
from office.papers.outgoing import operations as outgoing
from office.papers.outgoing.recipients import Delivery, deliveries_of, note_delivery
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing as papers

ADMINISTRATOR, SENIOR = ActingUser("QT01", ""), ActingUser("VP02", "")


def add_demo_letters(site: Site) -> None:
    payload = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, ADMINISTRATOR, site.now()) as tx:
        for person in (CLERK.actor, SENIOR.actor):
            tx.insert(permits, id=person, granted_by=ADMINISTRATOR.actor, at=tx.now - 90 * DAY)
    result: dict[str, int] = {}
    for entry in payload["letters"]:
        scan, looked = entry.pop("scan", None), entry.pop("look", "")
        name, entry["earlier"] = entry.pop("id", "-"), result.get(entry.pop("earlier", ""))
        result[name] = letter = _add(site, entry, payload["signer"])
        if scan:
            scans.attach_upload(site, CLERK, letter, scan["name"], scan["text"].encode())
        if looked:
            with change(site.office, SENIOR, site.now()) as tx:
                writer = get_letter(tx.connection, letter).writer
                assert writer is not None
                Identities(tx.connection, site.auth.settings).open(tx, writer, "phone", looked)


def _add(site: Site, one: dict[str, Any], signer: str) -> int:
    at = site.now() - one.pop("ago") * DAY
    received, taken = localtime(at).date(), one.pop("steps", ())
    signs = {"capacity": text(LANGUAGES[0], "letters.usual_capacity"), "signer": signer}
    with change(site.office, CLERK, at) as tx:
        new = NewLetter(writer=Writer(**one.pop("writer")), received=received, **one)
        letter = receive(tx, site.auth.settings, new)
        for step in taken:
            day, action = received + timedelta(days=step.pop("after")), Act(step.pop("act"))
            _issue(
                tx,
                operations.take(
                    tx, letter, operations.NewStep(act=action, day=day, **signs, **step)
                ),
                day,
            )
    return letter


def _issue(tx: Change, step: int, day: date) -> None:
    """Number a paper as of its day, though the made-up register has later ones already."""
    paper = tx.connection.execute(select(papers).join(steps).where(steps.c.id == step)).first()
    if paper:
        free = next_number(tx.connection, paper.series, day, "ĐT")
        outgoing.issue_as_written(tx, paper.id, free.notation, day)
        for copy in deliveries_of(tx.connection, [paper.id])[paper.id]:
            note_delivery(tx, copy, Delivery.RECEIVED, day, "")
