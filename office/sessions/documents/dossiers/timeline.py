"""Builds an agenda item's timeline, from its first documents to its hearing and its vote."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from hub.clock import localtime
from hub.meeting.kinds import ItemStage
from hub.meeting.state.meeting import Meeting
from office.sessions.documents.dossiers.folders import (
    FiledDocument,
    Folder,
    day_of,
    is_decided,
    is_voted_on,
    voting_item,
)
from office.sessions.documents.rules import Kind, State

BEFORE = (Kind.DRAFT_RESOLUTION, Kind.APPRAISAL, Kind.SUBMISSION, Kind.VERIFICATION)


class TimelineStep(NamedTuple):
    """A step of the timeline, with the day on which it was taken or is planned.

    `name` is the end of a catalogue key.
    """

    name: str
    done: bool
    day: date | None = None


def timeline_of(meeting: Meeting, folder: Folder) -> list[TimelineStep]:
    if folder.item is None or not folder.number or not folder.documents:
        return []
    heard = TimelineStep(
        "heard", folder.item.stage is ItemStage.FINISHED, day_of(meeting, folder.id)
    )
    steps = [*_document_steps(folder, *BEFORE), *_issue_steps(folder)]
    voted_under = voting_item(meeting, folder.id)
    if not is_voted_on(meeting, folder):
        return [*steps, heard, *_document_steps(folder, Kind.RESPONSE)]
    vote = TimelineStep("vote", is_decided(meeting, folder), day_of(meeting, voted_under))
    before = [heard] if voted_under != folder.id else []
    return [*steps, *before, *_document_steps(folder, Kind.RESPONSE), vote]


def _document_steps(folder: Folder, *kinds: Kind) -> Iterator[TimelineStep]:
    for kind in kinds:
        if latest := [
            document.latest for document in folder.documents if document.latest.kind == kind
        ]:
            yield TimelineStep(
                kind, True, min((version.day for version in latest if version.day), default=None)
            )


def _issue_steps(folder: Folder) -> Iterator[TimelineStep]:
    latest = [
        document.latest for document in folder.documents if document.latest.state != State.WITHDRAWN
    ]
    issued_versions = (document.issued for document in folder.documents if document.issued)
    sent = [version.issued_at for version in issued_versions if version.issued_at is not None]
    issued = bool(sent) and all(
        document.is_sent for document in folder.documents if document.is_living
    )
    yield TimelineStep(
        "approval", all(version.state in (State.APPROVED, State.ISSUED) for version in latest)
    )
    name = "issue_named" if any(map(_may_have_missed_voters, folder.documents)) else "issue"
    yield TimelineStep(name, issued, localtime(max(sent)).date() if issued else None)


def _may_have_missed_voters(document: FiledDocument) -> bool:
    """Return whether a draft is for named people, who are no longer compared with the voters."""
    is_draft = document.is_living and document.latest.kind == Kind.DRAFT_RESOLUTION
    return is_draft and not document.latest.to_all and not document.for_voters
