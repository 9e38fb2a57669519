"""Made-up reports of past months, so that the command centre has figures."""

import random
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Connection, select

from hub.auth import service
from office.casework.feedback import store
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import new_case, new_code
from office.casework.feedback.rules import Channel, State, Step, Verdict
from office.casework.feedback.tables import cases
from office.council.maps.shapes import Point
from office.council.places.tables import KINDS, communes
from office.kit.changes import Change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit

DAY = timedelta(days=1)
FIRST_AGO, LAST_AGO = 430, 10  # one report a day
TITLES = {
    "road": ("Mặt đường sụt lún", "Cống hở nắp", "Lan can cầu bị gãy"),
    "power": ("Đèn đường không sáng", "Cột điện nghiêng"),
    "waste": ("Bãi rác tự phát", "Đốt rác gây khói", "Xác động vật dưới mương"),
    "water": ("Nước máy đục", "Ngập sau mưa lớn"),
    "land": ("Vỉa hè bị chiếm làm bãi xe", "Vật liệu đổ tràn ra đường"),
}
# The department that leads, by how a title begins or else by its kind.
LEADS = {
    "Nước máy": "Sở Y tế",
    "power": "Sở Công Thương",
    "waste": "Sở Nông nghiệp và Môi trường",
    "land": "Công an tỉnh",
    **dict.fromkeys(("road", "water"), "Sở Xây dựng"),
}
SPOTS = ("trước chợ", "cạnh trường mầm non", "gần trạm y tế", "ở ngã ba", "sau nhà văn hóa")


def centre_of(commune: int) -> Point:
    """The made-up communes lie in rows of six, five kilometres apart."""
    row, column = divmod(commune - 1, 6)
    return 16.5 - row * 0.045, 107.3 + column * 0.047 + row % 2 * 0.02


def add_past(tx: Change) -> None:
    chance, today, timing = random.Random(21), store.today_of(tx), CaseDeadlines(tx.connection)
    places, bodies = places_and_bodies(tx.connection)
    for ago in range(FIRST_AGO, LAST_AGO, -1):
        day = today - ago * DAY
        row = new_case(new_code(tx.connection)) | made_up(chance, places, bodies)
        due = timing.due(day, str(row["kind"])).day
        row |= {"received_at": tx.now - ago * service.DAY, "received_on": day}
        row |= {"first_due": due, "due": due} | outcome(chance, day, due, today)
        tx.insert(cases, **row | derived_values(cases, row))


def places_and_bodies(connection: Connection) -> tuple[Any, Any]:
    places = connection.execute(select(communes).filter_by(last_day=None)).all()
    outside = select(unit).where(unit.c.kind.in_(("department", "commune"))).order_by(unit.c.id)
    return places, connection.execute(outside).all()


def made_up(chance: random.Random, places: Any, bodies: Any) -> dict[str, Any]:
    kind, place, body = chance.choice(list(TITLES)), chance.choice(places), chance.choice(bodies)
    if body.kind == "commune":
        place = next((entry for entry in places if body.name.endswith(entry.name)), place)
    lat, lon = (value + chance.uniform(-0.012, 0.012) for value in centre_of(place.id))
    title = f"{chance.choice(TITLES[kind])} {chance.choice(SPOTS)}"
    if body.kind != "commune":
        lead = next(value for key, value in LEADS.items() if key == kind or title.startswith(key))
        body = next((entry for entry in bodies if entry.name == lead), body)
    where = {
        "commune": place.id,
        "place": f"{KINDS[place.kind]} {place.name}",
        "lat": lat,
        "lon": lon,
    }
    what = {"kind": kind, "title": title, "public": True, "channel": Channel.IMPORT}
    return what | where | {"body": body.name, "unit": body.id}


def outcome(chance: random.Random, day: date, due: date, today: date) -> dict[str, Any]:
    if (today - day).days < 60 and chance.random() < 0.18:
        return {"state": State.HANDLING, "last_step": Step.ROUTED, "moved_on": day}
    late = chance.random() < 0.15
    done = min(today, due + (chance.randint(1, 9) if late else -chance.randint(0, 3)) * DAY)
    proven = chance.random() < 0.92
    word = {"verdict": Verdict.SOLVED, "rating": chance.choice((3, 4, 4, 5, 5))}
    days = {"done_on": done, "published_on": done, "moved_on": done, "last_step": Step.PUBLISHED}
    longer = {"extended": True, "due": done} if late and chance.random() < 0.4 else {}
    ended = {"state": State.ANSWERED, "proven": proven} | days | longer
    return ended | (word if proven and chance.random() < 0.5 else {})
