"""The places that raised a petition, under the names they have today, and who speaks for each."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import RowMapping, exists, func, select

from office.kit.tables.words import plain
from office.petitions.directory import Directory
from office.petitions.evaluation.tables import voices
from office.petitions.likeness.lineage import family
from office.petitions.tables import meetings, petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.places.rules import Commune

SAID = ("word", "day", "way", "remark")
_ORIGIN = petitions.alias()
# A petition that was taken out of its family leaves its row in `voices` behind.
STILL_MERGED = exists().where(
    _ORIGIN.c.id == voices.c.origin,
    func.coalesce(_ORIGIN.c.merged_into, _ORIGIN.c.id) == voices.c.petition,
)


class Place(Struct, frozen=True, kw_only=True):
    """`raised` are its petitions of the family, `kept` the ids of their rows in `voices`."""

    title: str
    raised: list[RowMapping]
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
        return int(self.raised[0]["id"])


def places_of(connection: Connection, petition: RowMapping, today: date) -> list[Place]:
    directory, gathered = Directory(connection), defaultdict(list)
    stored = connection.execute(select(voices).filter_by(petition=petition["id"])).mappings()
    rows = {row["origin"]: row for row in stored}
    for one in (petition, *family(connection, petition["id"]).merged):
        then = directory.places.by_id.get(one["commune"])
        gathered[directory.places.on(then, today) if then else plain(one["place"])].append(one)
    found = []
    for key, raised in gathered.items():
        own = [rows[one["id"]] for one in raised if one["id"] in rows]
        commune = None if isinstance(key, str) else key
        who = _speakers(directory, petition, commune, raised[0], today)
        met = select(meetings.c.unit).filter_by(id=raised[0]["meeting"])
        who["group_unit"] = who["group_unit"] or connection.scalar(met)
        said = {name: own[0][name] for name in SAID} if own else {}
        kept = {row["origin"]: row["id"] for row in own}
        found.append(Place(raised=raised, kept=kept, **who, **said))
    return found


def _speakers(
    known: Directory, petition: RowMapping, commune: Commune | None, first: RowMapping, today: date
) -> dict[str, Any]:
    title = commune.title if commune else first["place"]
    unit = known.body(f"UBND {title}")["unit"]
    # The answer may be that of a commune which has since become part of this one.
    author = known.places.find(petition["body"], petition["received"])
    own = bool(author and known.places.on(author, today) == commune)
    own = own or (
        unit is not None and unit in (petition["unit"], known.body(petition["body"])["unit"])
    )
    group = known.body(commune.group_name)["unit"] if commune else None
    return {
        "title": title,
        "commune_unit": None if own else unit,
        "group_unit": group,
        "answers_itself": own,
    }
