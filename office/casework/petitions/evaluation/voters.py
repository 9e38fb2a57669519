"""Tells a petition's places its answer, asks whether it is done, and stores their replies."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import select

from office.casework.petitions import store
from office.casework.petitions.evaluation.places import (
    REPLY_COLUMNS,
    STILL_MERGED,
    Place,
    places_of,
)
from office.casework.petitions.evaluation.rules import overall_confirmation
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.rules import Confirmation
from office.casework.petitions.tables import Petition
from office.kit.changes import Change
from office.kit.notices import notify
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit

ASKING, TELLING = "evaluation.notice_asked", "evaluation.notice_told"
DENYING = "evaluation.notice_denied"


def confirm_path(petition: int) -> str:
    return f"{store.PATH}/{petition}/confirm"


def notify_places(tx: Change, petition: int, today: date, *, asking: bool) -> None:
    """Pass the answer on to every place. One that has said "done" is not asked again."""
    row = store.load_petition(tx.connection, petition)
    for place in places_of(tx.connection, row, today):
        _notify_place(tx, row, place, today, asking=asking)
    sum_up(tx, petition, today)


def stop_asking(tx: Change, petition: int, today: date) -> None:
    query = select(voices.c.id).filter_by(petition=petition, word=Confirmation.ASKED)
    for voice in tx.connection.scalars(query).all():
        tx.update(voices, voice, word="")
    sum_up(tx, petition, today)


def record(
    tx: Change, petition: Petition, place: Place, today: date, *, word: str, way: str, remark: str
) -> None:
    """Store a place's reply. Notify the committee of a new "not done"."""
    save_voices(tx, petition.id, replace(place, word=word, way=way, remark=remark, day=today))
    sum_up(tx, petition.id, today)
    if word == Confirmation.NOT_DONE != place.word:
        link, facts = confirm_path(petition.id), {"code": petition.code, "place": place.title}
        _notify(tx, [petition.committee_unit], DENYING, link, facts)


def save_voices(tx: Change, petition: int, place: Place) -> None:
    values = {name: getattr(place, name) for name in (*REPLY_COLUMNS, "commune_unit", "group_unit")}
    values["place"] = place.title
    for row in place.raised:
        if voice := place.kept.get(row.id):
            tx.update(voices, voice, **values)
        else:
            tx.insert(voices, petition=petition, origin=row.id, **values)


def _notify_place(
    tx: Change, petition: Petition, place: Place, today: date, *, asking: bool
) -> None:
    """Tell a place the answer. If `asking`, also ask it, unless it has said "done"."""
    asks = asking and place.word != Confirmation.DONE
    if asks:
        save_voices(tx, petition.id, replace(place, word=Confirmation.ASKED, day=today))
    else:
        word = "" if place.word == Confirmation.ASKED else place.word
        save_voices(tx, petition.id, replace(place, word=word))
    facts = {"code": place.raised[0].code, "place": place.title}
    key, link = ASKING if asks else TELLING, confirm_path(petition.id)
    _notify(tx, [place.commune_unit, place.group_unit], key, link, facts)


def sum_up(tx: Change, petition: int, today: date) -> None:
    query = select(*voices.c["word", "day"]).where(voices.c.petition == petition, STILL_MERGED)
    rows = tx.connection.execute(query).all()
    if not rows:
        return
    word = overall_confirmation([row.word for row in rows])
    day = max((row.day or today for row in rows if row.word == word), default=today)
    spoken = word in (Confirmation.DONE, Confirmation.NOT_DONE)
    store.amend(tx, petition, confirmation=word, confirmed_on=day if spoken else None)


def _notify(
    tx: Change, units: Iterable[int | None], key: str, link: str, facts: dict[str, Any]
) -> None:
    theirs = unit.c.id.in_([value for value in units if value])
    for person in people_in_units(tx.connection, theirs, tx.now):
        notify(tx.connection, person, key, tx.now, link=link, **facts)
