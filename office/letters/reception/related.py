"""What the council knows of a visitor's matter already, and who may be competent for it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.petitions.likeness.finding import Likeness, similar
from office.petitions.triage.guessing import Guesser
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.letters.identity import Shown

Place = dict[str, Any]
SHOWN = 3


def commune_of(connection: Connection, who: Shown, day: date) -> Place:
    """Of a protected visitor nothing is known: the petitions found would tell where they live."""
    places = gazetteer(connection)
    parts = who.writer.address.split(",") if who.writer else []
    found = next(filter(None, (places.find(it.strip(), day) for it in reversed(parts))), None)
    return {"commune": found and found.id, "place": found.title if found else ""}


def related(connection: Connection, visit: RowMapping, place: Place) -> list[Likeness]:
    """The subject is asked alone too, since a long account drowns the few words that matter."""
    texts = dict.fromkeys((visit["subject"], _account(visit)))
    found = (it for said in texts for it in similar(connection, said, *place.values()))
    return list({it.row["id"]: it for it in found}.values())[:SHOWN]


def likely_body(
    connection: Connection, visit: RowMapping, place: Place, day: date
) -> tuple[str, list[str]]:
    """Return the body that the words point to, and all that can be chosen."""
    guesser = Guesser(connection, day)
    bodies = sorted(it.name for it in guesser.units if it.kind in ("department", "commune"))
    return guesser.guess(_account(visit), place).body, bodies


def _account(visit: RowMapping) -> str:
    return ". ".join(filter(None, (visit["subject"], visit["said"])))
