"""Decides what of a case is public. The portal and Open311 show cases only through this module."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from enum import StrEnum, auto

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.casework.feedback.positions import public_position
from office.casework.feedback.rules import UNCOUNTED, AnswerState, Mark, State, days_late, mark_of
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, answers, photos
from office.kit.database.records import fetch_all
from office.text.privacy.detection import mask_addresses


class ViewerKind(StrEnum):
    PUBLIC = auto()
    REPORTER = auto()  # holds the key, and must see the answer to judge it
    PREVIEW = auto()  # the clerk, before publishing


class PublicPhoto(Struct, frozen=True):
    id: int
    at: int
    covered: str  # the digest of the file that the centre has approved
    metres: int | None


class PublicAnswer(Struct, frozen=True):
    body: str
    team: str
    text: str
    day: date
    declines: bool
    photos: tuple[PublicPhoto, ...]


class PublicCase(Struct, frozen=True, kw_only=True):
    """A case as it is shown outside.

    A field with a default keeps it unless the viewer may read the case's content.
    """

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
    photos: tuple[PublicPhoto, ...] = ()  # from reporters, oldest first
    answers: tuple[PublicAnswer, ...] = ()  # oldest first; a reopened case keeps its first


_ALWAYS = ("code", "kind", "commune", "place", "public", "extended", "received_at", "first_due")
_DAYS = ("received_on", "due", "stopped_on", "done_on", "published_on", "reopened_on", "moved_on")
_CONTENT = ("title", "text", "village", "body", "people")


def public_cases(
    connection: Connection,
    cases: Iterable[FeedbackCase],
    today: date,
    viewer: ViewerKind = ViewerKind.PUBLIC,
) -> list[PublicCase]:
    """Return cases with their published answers and approved photos, in two queries."""
    cases = list(cases)
    ids = [case.id for case in cases if is_open_to(case, viewer)]
    photos_by_owner = _approved_photos(connection, ids)
    states = [AnswerState.PUBLISHED, *([AnswerState.SENT] if viewer == ViewerKind.PREVIEW else [])]
    query = select(answers).where(answers.c.feedback.in_(ids), answers.c.state.in_(states))
    answers_by_case = defaultdict(list)
    for answer in fetch_all(connection, CaseAnswer, query.order_by(answers.c.id)):
        proof = tuple(photos_by_owner[answer.feedback, answer.id])
        answers_by_case[answer.feedback].append(
            PublicAnswer(answer.body, answer.team, answer.text, answer.day, answer.declines, proof)
        )
    return [
        _visible_part(case, today, viewer, photos_by_owner[case.id, None], answers_by_case[case.id])
        for case in cases
    ]


def public_case(
    connection: Connection, case: FeedbackCase, today: date, viewer: ViewerKind = ViewerKind.PUBLIC
) -> PublicCase:
    return public_cases(connection, [case], today, viewer)[0]


def public_head(case: FeedbackCase, today: date, viewer: ViewerKind) -> PublicCase:
    """Return a case without its photos and answers, which needs no query."""
    return _visible_part(case, today, viewer, [], [])


def is_open_to(case: FeedbackCase, viewer: ViewerKind) -> bool:
    """Return whether a viewer may read a case's content.

    Nobody reads a rejected one, and only its reporter a merged one.
    """
    if case.state in UNCOUNTED:
        return case.state == State.DUPLICATE and viewer == ViewerKind.REPORTER
    return case.public or viewer != ViewerKind.PUBLIC


def for_merged_reporter(connection: Connection, main: FeedbackCase, today: date) -> PublicCase:
    """Return a case as the first reporter of one that is merged into it may see it.

    That is what is public, and the texts of its published answers. The caller masks other people.
    """
    shown = public_case(connection, main, today)
    if main.public:
        return shown
    published = public_case(connection, replace(main, public=True), today).answers
    return replace(shown, answers=tuple(replace(answer, photos=()) for answer in published))


def _visible_part(
    case: FeedbackCase,
    today: date,
    viewer: ViewerKind,
    reported_photos: list[PublicPhoto],
    shown_answers: list[PublicAnswer],
) -> PublicCase:
    names = (*_ALWAYS, *_DAYS, *(_CONTENT if is_open_to(case, viewer) else ()))
    position = public_position(case) if is_open_to(case, viewer) else None
    shown = PublicCase(
        **{name: getattr(case, name) for name in names},
        state=State(case.state),
        mark=mark_of(case, today),
        days_late=days_late(case, today),
        photos=tuple(reported_photos),
        answers=tuple(shown_answers),
        lat=position[0] if position else None,
        lon=position[1] if position else None,
        position_rounded=bool(position) and not case.public_place,
    )
    may_see_address = case.public_place or viewer == ViewerKind.REPORTER
    return shown if may_see_address else _without_address(shown)


def _without_address(case: PublicCase) -> PublicCase:
    """Mask addresses in a case's texts, and drop the distances of its photos.

    A house number, or the distance from what a photo shows, would undo the rounding of the
    position.
    """
    masked_answers = tuple(
        replace(
            answer,
            text=mask_addresses(answer.text),
            photos=tuple(replace(photo, metres=None) for photo in answer.photos),
        )
        for answer in case.answers
    )
    title, text, village = map(mask_addresses, (case.title, case.text, case.village))
    return replace(case, title=title, text=text, village=village, answers=masked_answers)


def _approved_photos(
    connection: Connection, ids: list[int]
) -> dict[tuple[int, int | None], list[PublicPhoto]]:
    """Return the approved photos by case and answer. Reporters' photos have the answer None."""
    columns = photos.c["feedback", "answer", "id", "at", "covered", "metres"]
    approved = select(*columns).where(photos.c.feedback.in_(ids), photos.c.covered.is_not(None))
    result = defaultdict(list)
    for case_id, answer_id, *photo in connection.execute(approved.order_by(photos.c.id)).all():
        result[case_id, answer_id].append(PublicPhoto(*photo))
    return result
