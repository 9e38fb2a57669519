"""Finds petitions like a visitor's matter, and the body that may be competent for it.

They are shown while a citizen is heard at a reception. A visit's `subject` is its matter in one
line, and `said` is the longer note of what the visitor told.
"""

from datetime import date
from typing import Any

from sqlalchemy import Connection

from hub.settings import Settings
from office.casework.letters.identity import WriterView
from office.casework.letters.reception.tables import Visit
from office.casework.petitions.likeness.suggestions import Suggestion, suggest
from office.casework.petitions.triage.suggestions import Guesser
from office.council.places.queries import gazetteer
from office.kit.council.profile import module_on
from office.kit.rights.tables import OUTSIDE_KINDS

Place = dict[str, Any]
SHOWN = 3


def commune_of(connection: Connection, visitor: WriterView, day: date) -> Place:
    """Return the commune in a visitor's address.

    A protected visitor has none: the petitions found would tell where they live.
    """
    places = gazetteer(connection)
    parts = visitor.writer.address.split(",") if visitor.writer else []
    commune = next(filter(None, (places.find(part.strip(), day) for part in reversed(parts))), None)
    return {"commune": commune and commune.id, "place": commune.title if commune else ""}


def find_related(
    connection: Connection, settings: Settings, visit: Visit, place: Place
) -> list[Suggestion]:
    """Return the petitions that are most like a visit's matter.

    The subject is also searched alone, since a long account drowns the few words that matter.
    """
    if not module_on("petitions"):
        return []
    texts = dict.fromkeys((visit.subject, _full_text(visit)))
    result = (found for words in texts for found in suggest(connection, settings, words, **place))
    return list({found.row.id: found for found in result if not found.is_vague}.values())[:SHOWN]


def likely_body(
    connection: Connection, visit: Visit, place: Place, day: date
) -> tuple[str, list[str]]:
    """Return the name of the body that the visit's words suggest, and the names of all bodies."""
    guesser = Guesser(connection, day)
    bodies = sorted(unit.name for unit in guesser.units if unit.kind in OUTSIDE_KINDS)
    return guesser.guess(_full_text(visit), place).body, bodies


def _full_text(visit: Visit) -> str:
    return ". ".join(filter(None, (visit.subject, visit.said)))
