"""The votes on a draft in their order: amendments, issues, then the whole or its list."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.agenda.progress import THE_PROGRAMME, progress
from hub.meeting.agenda.steps import Step
from hub.meeting.conditions import TITLE
from hub.meeting.kinds import ItemKind, Outcome, SeriesKind, StepKind, SubjectKind
from hub.meeting.votes.drafts import deciding, draft_decided
from hub.meeting.votes.vote_opening import PrepareVote
from hub.meeting.votes.vote_subjects import amendment_outcome, of_amendment, outcome, series_on

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.meeting.agenda.steps import Place
    from hub.meeting.state.procedure_state import Draft, Series
    from hub.meeting.state.vote_state import Subject


def on_draft(at: Place) -> Iterator[Step]:
    """Drafts that go together are voted on together, unless one was taken out."""
    series, part = _in_list(at)
    about = deciding(series, part) if series and part else None
    if series and about and about.kind is SubjectKind.CONSENT:
        for listed in (one for one in series.parts.values() if one.out_by is None):
            yield from _before_the_whole(at._replace(item=at.meeting.items[listed.item or ""]))
        yield _vote(at, StepKind.CONSENT, series.title, about)
    else:
        yield from _before_the_whole(at)
        yield _vote(at, StepKind.VOTE, at.item.title, about)


def on_drafts(at: Place) -> Iterator[Step]:
    """Under "the resolutions are adopted", those presented before are put one by one."""
    for key, host in progress(at.meeting).voted_under.items():
        if host == at.item.id and not draft_decided(at.meeting, key):
            yield from on_draft(at._replace(item=at.meeting.items[key]))


def on_programme(at: Place) -> Iterator[Step]:
    """An item that is this vote gives its title; under another the desk words it."""
    if at.item.kind is ItemKind.VOTE:
        yield _vote(at, StepKind.ADOPT_AGENDA, at.item.title, THE_PROGRAMME)
    else:
        yield Step(StepKind.ADOPT_AGENDA, at.item.id)


def amend(at: Place) -> Iterator[Step]:
    """Amendments are voted on first, in their order."""
    procedure = at.meeting.procedure
    for one in (procedure.amendments[key] for key in procedure.order):
        if one.item == at.item.id and amendment_outcome(at.meeting, one) is Outcome.WAITING:
            title = ": ".join(part for part in (one.place, one.text) if part)
            yield _vote(at, StepKind.AMENDMENT, title, of_amendment(one))


def _before_the_whole(at: Place) -> Iterator[Step]:
    yield from amend(at)
    series = series_on(at.meeting, at.item.id)
    for part in series.parts.values() if series else ():
        if series and outcome(at.meeting, deciding(series, part)) is Outcome.WAITING:
            yield _vote(at, StepKind.ISSUE, part.title, deciding(series, part))


def _in_list(at: Place) -> tuple[Series, Draft] | tuple[None, None]:
    found = (
        (series, part)
        for series in at.meeting.procedure.series.values()
        for part in series.parts.values()
        if series.kind is SeriesKind.CONSENT and not series.dropped and part.item == at.item.id
    )
    return next(found, None) or (None, None)


def _vote(at: Place, kind: StepKind, title: str, about: Subject | None) -> Step:
    held = (one for one in reversed(at.meeting.votes.values()) if one.opened_at is not None)
    last = next((one for one in held if (one.item, one.about) == (at.item.id, about)), None)
    repeats = last.id if last and not last.repeated_by else None  # it was annulled
    command = PrepareVote(
        room=at.room, title=title[:TITLE], item=at.item.id, about=about, repeats=repeats
    )
    return Step(kind, at.item.id, command)
