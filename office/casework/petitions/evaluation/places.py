"""The places that raised a petition, under the names they have today, and who speaks for each.

A family is a petition with those merged into it.
"""

from collections import defaultdict
from datetime import date
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, exists, func, select

from office.casework.petitions.directory import Directory
from office.casework.petitions.evaluation.tables import Voice, voices
from office.casework.petitions.likeness.lineage import family
from office.casework.petitions.tables import Petition, meetings, petitions
from office.council.places.rules import Commune
from office.kit.council.workspace import (
    DELEGATION_WORK,
)
from office.kit.database.records import fetch_all
from office.kit.tabular.words import normalize_text

REPLY_COLUMNS = ("word", "day", "way", "remark")
_ORIGIN = petitions.alias()
# A petition that was taken out of its family leaves its row in `voices` behind.
STILL_MERGED = exists().where(
    _ORIGIN.c.id == voices.c.origin,
    func.coalesce(_ORIGIN.c.merged_into, _ORIGIN.c.id) == voices.c.petition,
)


class Place(Struct, frozen=True, kw_only=True):
    """A place that raised a petition, with its representatives and its reply.

    `raised` holds its petitions among those merged. `kept` maps their ids to their rows in
    `voices`.
    """

    title: str
    raised: list[Petition]
    kept: dict[int, int]
    commune_unit: int | None
    group_unit: int | None
    answers_itself: bool
    word: str = ""
    day: date | None = None
    way: str = ""
    remark: str = ""

    @property
    def id(self) -> int:
        return self.raised[0].id


def places_of(connection: Connection, petition: Petition, today: date) -> list[Place]:
    directory, gathered = Directory(connection), defaultdict(list)
    stored = fetch_all(connection, Voice, select(voices).filter_by(petition=petition.id))
    rows = {row.origin: row for row in stored}
    for row in (petition, *family(connection, petition.id).merged):
        commune_then = directory.places.by_id.get(row.commune or 0)
        place = (
            directory.places.on(commune_then, today) if commune_then else normalize_text(row.place)
        )
        gathered[place].append(row)
    places = []
    for key, raised in gathered.items():
        place_voices = [rows[entry.id] for entry in raised if entry.id in rows]
        commune = None if isinstance(key, str) else key
        speakers = _speakers(directory, petition, commune, raised[0], today)
        meeting_group = select(meetings.c.unit).filter_by(id=raised[0].meeting)
        speakers["group_unit"] = speakers["group_unit"] or connection.scalar(meeting_group)
        if petition.workspace == DELEGATION_WORK:  # the council's groups have no part in it
            speakers["group_unit"] = None
        reply = (
            {name: getattr(place_voices[0], name) for name in REPLY_COLUMNS} if place_voices else {}
        )
        kept = {row.origin: row.id for row in place_voices}
        places.append(Place(raised=raised, kept=kept, **speakers, **reply))
    return places


def _speakers(
    directory: Directory,
    petition: Petition,
    commune: Commune | None,
    first: Petition,
    today: date,
) -> dict[str, Any]:
    """Return a place's title and the units that speak for it.

    A commune does not confirm its own answer.
    """
    title = commune.title if commune else first.place
    unit = directory.body(f"UBND {title}")["unit"]
    # The answer may be that of a commune which has since become part of this one.
    author = directory.places.find(petition.body, petition.received)
    is_authors_heir = bool(author and directory.places.on(author, today) == commune)
    answers_itself = is_authors_heir or (
        unit is not None and unit in (petition.unit, directory.body(petition.body)["unit"])
    )
    group = directory.body(commune.group_name)["unit"] if commune else None
    return {
        "title": title,
        "commune_unit": None if answers_itself else unit,
        "group_unit": group,
        "answers_itself": answers_itself,
    }
