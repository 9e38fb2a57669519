"""Says what of a case is public. The portal and Open311 show a case from here alone."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from enum import StrEnum, auto
from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from office.feedback import store
from office.feedback.positions import public_position
from office.feedback.rules import UNCOUNTED, AnswerState, Mark, State, days_late, mark_of
from office.feedback.tables import answers, photos
from office.privacy.detection import mask_addresses

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, RowMapping

    from office.feedback.rules import Case


class ViewerKind(StrEnum):
    PUBLIC = auto()
    REPORTER = auto()  # holds the key, and must see the answer to judge it
    PREVIEW = auto()  # the clerk, before publishing


class Photo(Struct, frozen=True):
    id: int
    at: int
    covered: str  # the digest of the file that the centre has passed
    metres: int | None


class Answer(Struct, frozen=True):
    body: str
    team: str
    text: str
    day: date
    declines: bool
    photos: tuple[Photo, ...]


class PublicCase(Struct, frozen=True, kw_only=True):
    """The fields with a default keep it unless the case is public."""

    code: str
    kind: str
    commune: int | None
    place: str
    public: bool
    state: State
    mark: Mark
    days_late: int
    extended: bool
    received_at: int
    received_on: date
    first_due: date
    due: date
    stopped_on: date | None
    done_on: date | None
    published_on: date | None
    reopened_on: date | None
    moved_on: date

    title: str = ""
    text: str = ""
    village: str = ""
    lat: float | None = None
    lon: float | None = None
    position_rounded: bool = False
    body: str = ""
    people: int = 0
    photos: tuple[Photo, ...] = ()  # from reporters, oldest first
    answers: tuple[Answer, ...] = ()  # oldest first; a reopened case keeps its first


_ALWAYS = ("code", "kind", "commune", "place", "public", "extended", "received_at", "first_due")
_DAYS = ("received_on", "due", "stopped_on", "done_on", "published_on", "reopened_on", "moved_on")
_PASSED = ("title", "text", "village", "body", "people")


def public_cases(
    connection: Connection,
    rows: Iterable[Case],
    today: date,
    viewer: ViewerKind = ViewerKind.PUBLIC,
) -> list[PublicCase]:
    """Return cases with their published answers and passed photos, in two queries."""
    rows = list(rows)
    ids = [entry["id"] for entry in rows if is_open_to(entry, viewer)]
    taken = _photos(connection, ids)
    states = [AnswerState.PUBLISHED, *([AnswerState.SENT] if viewer == ViewerKind.PREVIEW else [])]
    query = select(answers).where(answers.c.feedback.in_(ids), answers.c.state.in_(states))
    given = defaultdict(list)
    for row in connection.execute(query.order_by(answers.c.id)):
        proof = tuple(taken[row.feedback, row.id])
        given[row.feedback].append(
            Answer(row.body, row.team, row.text, row.day, row.declines, proof)
        )
    return [
        _case(entry, today, viewer, taken[entry["id"], None], given[entry["id"]]) for entry in rows
    ]


def public_case(
    connection: Connection, row: Case, today: date, viewer: ViewerKind = ViewerKind.PUBLIC
) -> PublicCase:
    return public_cases(connection, [row], today, viewer)[0]


def public_head(row: Case, today: date, viewer: ViewerKind) -> PublicCase:
    """Return a case without its photos and answers, which needs no query."""
    return _case(row, today, viewer, [], [])


def is_open_to(row: Case, viewer: ViewerKind) -> bool:
    return row["state"] not in UNCOUNTED and (row["public"] or viewer != ViewerKind.PUBLIC)


def main_case(connection: Connection, row: RowMapping) -> RowMapping:
    """Follow a duplicate to the case that is handled."""
    seen = set()
    while row["same_as"] and row["id"] not in seen:
        seen.add(row["id"])
        row = store.read(connection, row["same_as"])
    return row


def _case(
    row: Case, today: date, viewer: ViewerKind, before: list[Photo], given: list[Answer]
) -> PublicCase:
    names = (*_ALWAYS, *_DAYS, *(_PASSED if is_open_to(row, viewer) else ()))
    position = public_position(row) if is_open_to(row, viewer) else None
    case = PublicCase(
        **{name: row[name] for name in names},
        state=State(row["state"]),
        mark=mark_of(row, today),
        days_late=days_late(row, today),
        photos=tuple(before),
        answers=tuple(given),
        lat=position[0] if position else None,
        lon=position[1] if position else None,
        position_rounded=bool(position) and not row["public_place"],
    )
    return case if row["public_place"] or viewer == ViewerKind.REPORTER else _without_address(case)


def _without_address(case: PublicCase) -> PublicCase:
    """A house number, or the distance from what a photo shows, would undo the rounding."""
    given = tuple(
        replace(
            answer,
            text=mask_addresses(answer.text),
            photos=tuple(replace(photo, metres=None) for photo in answer.photos),
        )
        for answer in case.answers
    )
    title, text, village = map(mask_addresses, (case.title, case.text, case.village))
    return replace(case, title=title, text=text, village=village, answers=given)


def _photos(connection: Connection, ids: list[int]) -> dict[tuple[int, int | None], list[Photo]]:
    columns = photos.c["feedback", "answer", "id", "at", "covered", "metres"]
    passed = select(*columns).where(photos.c.feedback.in_(ids), photos.c.covered.is_not(None))
    result = defaultdict(list)
    for case, answer, *photo in connection.execute(passed.order_by(photos.c.id)).all():
        result[case, answer].append(Photo(*photo))
    return result
