"""Comments that wait for moderation or an answer, and summaries that are due."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Select, func, or_, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import Record, fetch_all
from office.kit.rights import actor_of
from office.kit.today import Todo
from office.public.consultations import queries
from office.public.consultations.access import ANSWER, PATH, is_organizer, visible
from office.public.consultations.outcomes import Outcomes
from office.public.consultations.queries import SHOWN, UNANSWERED, WITH_DRAFT
from office.public.consultations.rules import State
from office.public.consultations.summary import is_published, summarise
from office.public.consultations.tables import answers, comments, consultations, texts

# Confirmed pairs are checked against a corrected resolution for this long, to keep the page fast.
_RECHECKED = timedelta(days=180)
_COUNT_COMMENTS = select(func.count()).where(comments.c.consultation == consultations.c.id)
_TOUCHED = or_(
    _COUNT_COMMENTS.where(comments.c.moderated_at >= consultations.c.summary_at).scalar_subquery()
    > 0,
    select(answers.c.id)
    .where(answers.c.consultation == consultations.c.id, answers.c.at >= consultations.c.summary_at)
    .exists(),
)
_WORK: Select[Any] = select(
    *consultations.c["id", "unit", "closes", "summary_at"],
    texts.c.title,
    _COUNT_COMMENTS.where(comments.c.state == State.WAITING).label("waiting"),
    _COUNT_COMMENTS.where(UNANSWERED).label("unanswered"),
    _TOUCHED.label("touched"),
).select_from(WITH_DRAFT)


class OpenWork(Record, frozen=True):
    id: int
    unit: int | None
    closes: date
    summary_at: int | None
    title: str
    waiting: int
    unanswered: int
    touched: bool  # a comment was moderated or answered after the summary was published


def open_work(request: PageRequest) -> Sequence[OpenWork]:
    """Return the user's public consultations, with how many comments wait at each step."""
    return fetch_all(request.db, OpenWork, _work_among(visible(request)))


@cached_sql
def _work_among(visible: ColumnElement[bool]) -> Select[Any]:
    return _WORK.where(SHOWN, visible).order_by(consultations.c.id)


def _work_of(request: PageRequest) -> Sequence[OpenWork]:
    """Return the user's open work, without a query if they can answer for no consultation."""
    if not (
        is_organizer(request) or any(post.role in ANSWER.unit for post in actor_of(request).posts)
    ):
        return ()
    return open_work(request)


def has_any(request: PageRequest) -> bool:
    """Return whether the navigation shows the consultations to this user.

    A unit gets the entry in its navigation once it has a draft to answer for.
    """
    return is_organizer(request) or bool(_work_of(request))


def count(request: PageRequest) -> int:
    if is_organizer(request):
        return sum(
            work.waiting + (0 if work.unit else work.unanswered) for work in _work_of(request)
        )
    return sum(work.unanswered for work in _work_of(request))


def today(request: PageRequest) -> Iterator[Todo]:
    t, organizer = partial(text, request.user.language), is_organizer(request)
    all_work = _work_of(request)
    for work in all_work:
        todo, path = partial(Todo, detail=work.title), f"{PATH}/{work.id}"
        if organizer and work.waiting:
            title = t("consultations.todo_moderate", count=work.waiting)
            yield todo(title=title, path=f"{path}?view=waiting", act=t("consultations.moderate"))
        if work.unanswered:
            yield todo(
                title=t("consultations.todo_answer", count=work.unanswered),
                path=f"{path}?view=unanswered",
                act=t("consultations.answer"),
                waiting=organizer and work.unit is not None,
            )
        finished = work.closes < request.today and not (work.waiting or work.unanswered)
        if organizer and finished and _needs_summary(request, work):
            key = "consultations.todo_update" if work.summary_at else "consultations.todo_summary"
            yield todo(title=t(key), path=f"{path}/summary", act=t("consultations.summary"))
    for consultation in _unpaired(request) if organizer and all_work else ():
        yield Todo(
            title=t("consultations.todo_pairing"),
            detail=consultation.title,
            path=f"{PATH}/{consultation.id}/pairing",
            act=t("consultations.pairing"),
        )


def _unpaired(request: PageRequest) -> list[queries.Consultation]:
    """Return the consultations whose adopted text is public but not yet paired with the draft."""
    outcomes = Outcomes(request.db, request.now)
    issued = [
        (consultation, outcomes.issued(consultation))
        for consultation in queries.consultations_where(request.db, SHOWN, visible(request))
        if consultation.pairing is None or consultation.closes > request.today - _RECHECKED
    ]
    return [
        consultation
        for consultation, outcome in issued
        if outcome and outcome.parts and outcome.pairs is None
    ]


def _needs_summary(request: PageRequest, work: OpenWork) -> bool:
    """Return whether the summary is missing or out of date.

    A comment that was taken off stays in the published summary until that is replaced.
    """
    if not work.touched:
        return not work.summary_at
    consultation, settings = queries.get(request.db, work.id), request.site.auth.settings
    return consultation is not None and not is_published(
        request.db, summarise(request.db, settings, consultation)
    )
