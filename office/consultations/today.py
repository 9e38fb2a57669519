"""Comments that wait for moderation or an answer, and summaries that are due."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, or_, select

from hub.catalogue import text
from office.consultations import queries
from office.consultations.access import ANSWER, PATH, is_organizer, visible
from office.consultations.outcomes import Outcomes
from office.consultations.queries import SHOWN, UNANSWERED, WITH_DRAFT
from office.consultations.rules import State
from office.consultations.summary import is_published, summarise
from office.consultations.tables import answers, comments, consultations, texts
from office.kit.council.cached_sql import cached_sql
from office.kit.rights import actor_of
from office.kit.today import Todo

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection, Row, Select

    from hub.web.requests import PageRequest

# Confirmed pairs are checked against a corrected resolution for this long, to keep the page fast.
_RECHECKED = timedelta(days=180)
_OWN = select(func.count()).where(comments.c.consultation == consultations.c.id)
_TOUCHED = or_(
    _OWN.where(comments.c.moderated_at >= consultations.c.summary_at).scalar_subquery() > 0,
    select(answers.c.id)
    .where(answers.c.consultation == consultations.c.id, answers.c.at >= consultations.c.summary_at)
    .exists(),
)
_WORK: Select[Any] = select(
    *consultations.c["id", "unit", "closes", "summary_at"],
    texts.c.title,
    _OWN.where(comments.c.state == State.WAITING).label("waiting"),
    _OWN.where(UNANSWERED).label("unanswered"),
    _TOUCHED.label("touched"),
).select_from(WITH_DRAFT)


def open_work(connection: Connection, request: PageRequest) -> Sequence[Row[Any]]:
    """Return the user's public consultations, with how many comments wait at each step."""
    return connection.execute(_work_among(visible(request))).all()


@cached_sql
def _work_among(visible: ColumnElement[bool]) -> Select[Any]:
    return _WORK.where(SHOWN, visible).order_by(consultations.c.id)


def _work_of(request: PageRequest) -> Sequence[Row[Any]]:
    if not (
        is_organizer(request) or any(post.role in ANSWER.unit for post in actor_of(request).posts)
    ):
        return ()
    with request.site.office.connect() as connection:
        return open_work(connection, request)


def has_any(request: PageRequest) -> bool:
    """A unit gets the entry in its navigation once it has a draft to answer for."""
    return is_organizer(request) or bool(_work_of(request))


def count(request: PageRequest) -> int:
    if is_organizer(request):
        return sum(row.waiting + (0 if row.unit else row.unanswered) for row in _work_of(request))
    return sum(row.unanswered for row in _work_of(request))


def today(request: PageRequest) -> Iterator[Todo]:
    t, organizer = partial(text, request.user.language), is_organizer(request)
    work = _work_of(request)
    for row in work:
        todo, path = partial(Todo, detail=row.title), f"{PATH}/{row.id}"
        if organizer and row.waiting:
            title = t("consultations.todo_moderate", count=row.waiting)
            yield todo(title=title, path=f"{path}?view=waiting", act=t("consultations.moderate"))
        if row.unanswered:
            yield todo(
                title=t("consultations.todo_answer", count=row.unanswered),
                path=f"{path}?view=unanswered",
                act=t("consultations.answer"),
                waiting=organizer and row.unit is not None,
            )
        finished = row.closes < request.today and not (row.waiting or row.unanswered)
        if organizer and finished and _needs_summary(request, row):
            key = "consultations.todo_update" if row.summary_at else "consultations.todo_summary"
            yield todo(title=t(key), path=f"{path}/summary", act=t("consultations.summary"))
    for it in _unpaired(request) if organizer and work else ():
        yield Todo(
            title=t("consultations.todo_pairing"),
            detail=it.title,
            path=f"{PATH}/{it.id}/pairing",
            act=t("consultations.pairing"),
        )


def _unpaired(request: PageRequest) -> list[queries.Consultation]:
    with request.site.office.connect() as connection:
        outcomes = Outcomes(connection, request.now)
        issued = [
            (it, outcomes.issued(it))
            for it in queries.consultations_where(connection, SHOWN, visible(request))
            if it.pairing is None or it.closes > request.today - _RECHECKED
        ]
    return [it for it, outcome in issued if outcome and outcome.parts and outcome.pairs is None]


def _needs_summary(request: PageRequest, row: Row[Any]) -> bool:
    """A comment that was taken off stays in the published summary until that is replaced."""
    if not row.touched:
        return not row.summary_at
    with request.site.office.connect() as connection:
        it, settings = queries.get(connection, row.id), request.site.auth.settings
        return it is not None and not is_published(connection, summarise(connection, settings, it))
