"""The meetings at which the made-up petitions were raised, and those of the days around today."""

from datetime import timedelta
from itertools import groupby
from typing import Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions import store as petition_records
from office.casework.petitions.meetings import inviting, store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.tables import petitions
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune
from office.kit.changes import Change, change

SURE, ASKED = Stage.CONFIRMED, Stage.PLANNED
# Days from today, hour, commune and stage: whatever the weekday, the week shows several.
AROUND = (
    (-5, "08:00", "Bến Ngự Thượng", Stage.HELD),
    (-4, "14:00", "Điền Lương", Stage.HELD),
    (-3, "08:00", "Vạn Xuyên", Stage.HELD),
    (-2, "14:00", "Thủy Cam", SURE),
    (-1, "08:00", "Lộc Khê", SURE),
    (0, "14:00", "Phong Hải Đông", SURE),
    (1, "08:00", "Ưu Lộc", ASKED),
    (1, "19:30", "Hòn Trầm", SURE),
    (2, "08:00", "Hương Trà Nam", SURE),
    (3, "14:00", "Phú Trầm", ASKED),
    (5, "08:00", "Khe Sến", SURE),
)
ONLINE = {"online": True, "venue": "", "link": "https://hop.huonggiang.example/tiep-xuc-cu-tri"}


def add_demo_meetings(site: Site) -> None:
    places, today = select(petitions).order_by("received", "commune"), localtime(site.now()).date()
    with change(site.office, CLERK, site.now()) as tx:
        known, rows = gazetteer(tx.connection), tx.connection.execute(places).all()
        for (day, commune), some in groupby(rows, lambda entry: (entry.received, entry.commune)):
            raised = list(some)
            round = {"round": raised[0].round, "session": raised[0].session}
            own = {"day": day, "hour": "14:00" if commune % 2 else "08:00", "state": Stage.HELD}
            result = _add(tx, site, known.by_id[commune], **own, **round)
            for row in raised:
                petition_records.amend(tx, row.id, meeting=result)
        for away, hour, name, stage in AROUND:
            own = {"day": today + timedelta(days=away), "hour": hour, "state": stage}
            own["ends"] = f"{int(hour[:2]) + 2:02}:30"
            own |= ONLINE if name == "Hòn Trầm" else {}
            result = _add(tx, site, known.candidates(name, today)[0], **own, **round)
            if away >= 0 and stage is SURE:
                inviting.publish(tx, site, store.read(tx.connection, result))
        # The first delegate's group also visits a commune that has answers and a promise.
        [home], [host] = (known.candidates(name, today) for name in ("Phú Trầm", "Ưu Lộc"))
        own = {"day": today + timedelta(days=6), "hour": "08:00", "ends": "10:30", "state": SURE}
        result = _add(tx, site, replace(host, group_name=home.group_name), **own, **round)
        inviting.publish(tx, site, store.read(tx.connection, result))


def _add(tx: Change, site: Site, commune: Commune, **values: Any) -> int:
    session = site.at_hand()
    groups = {group.id for group in session.groups.values() if group.name == commune.group_name}
    present = [person.name for person in session.people.values() if person.group in groups][:3]
    usual: dict[str, Any] = {
        "unit": store.group_unit(tx, commune.group_name),
        "commune": commune.id,
        "place": commune.title,
        "venue": f"Nhà văn hóa {commune.title}",
        "delegates": ", ".join(present) if values["day"] < localtime(tx.now).date() else "",
        "voters": 48 + commune.id * 37 % 90,
    }
    return store.add(tx, **usual | values)
