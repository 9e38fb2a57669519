"""The visits of the made-up supervision of public land, with photos that are drawn here."""

import io
import tomllib
from datetime import timedelta
from pathlib import Path
from typing import Any

from hub.auth import service
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import Change, change
from office.oversight.supervision.permissions import delegation_of
from office.oversight.supervision.visits import notes, notifications, store
from office.oversight.supervision.visits.devices import note_device
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.tables import visits

SUPERVISION = 2
HOUR = 3600 * SECOND
# Wall, roof, floors and windows in a row.
HOUSES = {
    "office": ("#e3c878", "#9c4a32", 2, 6),
    "school": ("#ecd9a0", "#b5553a", 1, 7),
    "store": ("#b9b4a8", "#66727a", 1, 3),
    "clinic": ("#eeeae0", "#4f7d6b", 1, 4),
}


def add_demo_visits(site: Site) -> None:
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))["visits"]
    photos = {
        name: notes.keep_sizes(site, *[_drawn(*element)] * 2) for name, element in HOUSES.items()
    }
    with change(site.office, CLERK, site.now()) as tx:
        rows = delegation_of(tx.connection, SUPERVISION)
        people = [{"person": row.person, "name": row.name, "title": row.title} for row in rows]
        for entry in told if len(people) > 6 else ():
            row = _plan(tx, entry, [*people[:6], people[-1]])
            _note(tx, row, entry, photos)
            _move_on(tx, row, entry)


def _plan(tx: Change, payload: dict[str, Any], going: list[dict[str, str]]) -> store.Visit:
    said = {
        value: payload.get(value, "")
        for value in ("place", "programme", "hosts", "host_view", "findings")
    }
    said |= {"day": localtime(tx.now).date() + timedelta(days=payload["day"]), "going": going}
    said |= {"sites": "\n".join(payload["sites"]), "departure": "07:00"}
    said |= {"supervision": SUPERVISION, "gathering": "Sân trụ sở HĐND tỉnh"}
    return store.load_visit(tx.connection, tx.insert(visits, **store.BLANK | said))


def _note(
    tx: Change, row: store.Visit, payload: dict[str, Any], photos: dict[str, dict[str, str]]
) -> None:
    morning = tx.now + payload["day"] * service.DAY + (9 - localtime(tx.now).hour) * HOUR
    for number, (site, who, text, *drawing) in enumerate(payload["entries"]):
        sent = notes.SentEntry(
            person=row.going[who]["person"],
            name=row.going[who]["name"],
            key=str(number),
            revision=1,
            kind=notes.PHOTO if drawing else notes.NOTE,
            at=morning + number * HOUR // 5,
            site=payload["sites"][site],
            text=text,
        )
        notes.save(tx, row, sent, photos[drawing[0]] if drawing else {})
    for one, waiting in zip(row.going, payload.get("holding", [0] * len(row.going)), strict=False):
        note_device(
            tx.connection,
            row.id,
            one["person"],
            "0",
            name=one["name"],
            waiting=waiting,
            finished=not waiting,
            seen_at=min(tx.now, morning + HOUR),
        )


def _move_on(tx: Change, row: store.Visit, payload: dict[str, Any]) -> None:
    if payload["day"] > 0:
        notifications.notify_audience(tx, row, notifications.HOST)
    if payload["state"] != State.OPEN:
        store.move(tx, row, State.CLOSED)
    if payload["state"] == State.SIGNED:
        tx.update(visits, row.id, state=State.SIGNED, signed_on=row.day + timedelta(days=2))


def _drawn(wall: str, roof: str, floors: int, windows: int) -> bytes:
    from PIL import Image, ImageDraw

    picture, top, step = Image.new("RGB", (800, 600), "#cfe2ec"), 440 - 125 * floors, 560 / windows
    pen = ImageDraw.Draw(picture)
    pen.polygon(
        [(0, 330), (170, 170), (390, 300), (610, 140), (800, 290), (800, 440), (0, 440)], "#93ad96"
    )
    pen.rectangle((0, 420, 800, 600), "#8da05e")
    pen.polygon([(370, 440), (430, 440), (540, 600), (260, 600)], "#c2b596")
    pen.rectangle((120, top, 680, 440), wall)
    pen.polygon([(90, top), (170, top - 65), (630, top - 65), (710, top)], roof)
    for at in range(floors * windows):
        x, y = 120 + step * (at % windows + 0.5), top + 30 + 125 * (at // windows)
        pen.rectangle((x - 20, y, x + 20, y + 55), "#41564f", "white", 3)
    pen.rectangle((372, 340, 428, 440), "#5b3d2a")
    pen.rectangle((735, 360, 750, 470), "#5b3d2a")
    pen.ellipse((675, 250, 810, 390), "#4c7a45")
    picture.save(result := io.BytesIO(), "JPEG", quality=80)
    return result.getvalue()
