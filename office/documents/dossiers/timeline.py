"""The life line of an item. It has only the steps that its papers and the journal can show."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.clock import localtime
from hub.meeting.kinds import ItemStage
from office.documents.dossiers.folders import day_of, is_decided, is_voted_on, voting_item
from office.documents.rules import Kind, State

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from hub.meeting.state.meeting import Meeting
    from office.documents.dossiers.folders import Folder

BEFORE = (Kind.DRAFT_RESOLUTION, Kind.APPRAISAL, Kind.SUBMISSION, Kind.VERIFICATION)


class Step(NamedTuple):
    """`name` ends a key of the words; `day` is when it was taken, or is planned."""

    name: str
    done: bool
    day: date | None = None


def life_of(meeting: Meeting, folder: Folder) -> list[Step]:
    if folder.item is None or not folder.number or not folder.papers:
        return []
    heard = Step("heard", folder.item.stage is ItemStage.FINISHED, day_of(meeting, folder.id))
    steps = [*_papers(folder, *BEFORE), *_sending(folder)]
    host = voting_item(meeting, folder.id)
    if not is_voted_on(meeting, folder):
        return [*steps, heard, *_papers(folder, Kind.RESPONSE)]
    vote = Step("vote", is_decided(meeting, folder), day_of(meeting, host))
    before = [heard] if host != folder.id else []
    return [*steps, *before, *_papers(folder, Kind.RESPONSE), vote]


def _papers(folder: Folder, *kinds: Kind) -> Iterator[Step]:
    for kind in kinds:
        if rows := [paper.latest for paper in folder.papers if paper.latest.kind == kind]:
            yield Step(kind, True, min((row.day for row in rows if row.day), default=None))


def _sending(folder: Folder) -> Iterator[Step]:
    rows = [paper.latest for paper in folder.papers if paper.latest.state != State.WITHDRAWN]
    sent = [paper.issued.issued_at for paper in folder.papers if paper.issued]
    issued = bool(sent) and all(paper.is_sent for paper in folder.papers if paper.is_living)
    yield Step("approval", all(row.state in (State.APPROVED, State.ISSUED) for row in rows))
    yield Step("issue", issued, localtime(max(sent)).date() if issued else None)
