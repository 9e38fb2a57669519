"""Tells the places of a petition its answer, asks whether it is done, and keeps their word."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.notices import notify
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.petitions import records
from office.petitions.evaluation.places import SAID, STILL_MERGED, places_of
from office.petitions.evaluation.rules import common_word
from office.petitions.evaluation.tables import voices
from office.petitions.rules import Confirmation

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import date

    from sqlalchemy import RowMapping

    from office.kit.changes import Change
    from office.petitions.evaluation.places import Place

ASKING, TELLING = "evaluation.notice_asked", "evaluation.notice_told"
DENYING = "evaluation.notice_denied"


def confirm_path(petition: int) -> str:
    return f"{records.PATH}/{petition}/confirm"


def tell(c: Change, petition: int, today: date, *, asking: bool) -> None:
    """Pass the answer on to every place. One that has said "done" is not asked again."""
    row = records.read(c.connection, petition)
    for place in places_of(c.connection, row, today):
        _tell(c, row, place, today, asking=asking)
    sum_up(c, petition, today)


def stop_asking(c: Change, petition: int, today: date) -> None:
    asked = select(voices.c.id).filter_by(petition=petition, word=Confirmation.ASKED)
    for voice in c.connection.scalars(asked).all():
        c.update(voices, voice, word="")
    sum_up(c, petition, today)


def record(c: Change, petition: RowMapping, place: Place, today: date, **said: str) -> None:
    """Keep the `word` of a place, with its `way` and `remark`."""
    keep(c, petition["id"], place, **said, day=today)
    sum_up(c, petition["id"], today)
    if said["word"] == Confirmation.NOT_DONE != place.word:
        link, facts = confirm_path(petition["id"]), {"code": petition["code"], "place": place.title}
        _notify(c, [petition["committee_unit"]], DENYING, link, facts)


def keep(c: Change, petition: int, place: Place, **said: Any) -> None:
    values = {name: getattr(place, name) for name in (*SAID, "commune_unit", "group_unit")}
    values |= {"place": place.title, **said}
    for one in place.raised:
        if voice := place.kept.get(one["id"]):
            c.update(voices, voice, **values)
        else:
            c.insert(voices, petition=petition, origin=one["id"], **values)


def _tell(c: Change, petition: RowMapping, place: Place, today: date, *, asking: bool) -> None:
    asks = asking and place.word != Confirmation.DONE
    if asks:
        keep(c, petition["id"], place, word=Confirmation.ASKED, day=today)
    else:
        keep(c, petition["id"], place, word="" if place.word == Confirmation.ASKED else place.word)
    facts = {"code": place.raised[0]["code"], "place": place.title}
    key, link = ASKING if asks else TELLING, confirm_path(petition["id"])
    _notify(c, [place.commune_unit, place.group_unit], key, link, facts)


def sum_up(c: Change, petition: int, today: date) -> None:
    own = select(*voices.c["word", "day"]).where(voices.c.petition == petition, STILL_MERGED)
    said = c.connection.execute(own).all()
    if not said:
        return
    word = common_word([one.word for one in said])
    day = max((one.day or today for one in said if one.word == word), default=today)
    spoken = word in (Confirmation.DONE, Confirmation.NOT_DONE)
    records.amend(c, petition, confirmation=word, confirmed_on=day if spoken else None)


def _notify(
    c: Change, units: Iterable[int | None], key: str, link: str, facts: dict[str, Any]
) -> None:
    theirs = unit.c.id.in_([one for one in units if one])
    for person in people_of(c.connection, theirs, c.now):
        notify(c.connection, person, key, c.now, link=link, **facts)
