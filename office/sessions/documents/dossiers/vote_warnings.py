"""Warns whoever issues a draft that the council is voting on, or has voted on."""

from collections.abc import Iterable
from typing import NamedTuple

from hub.meeting.kinds import VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.texts import text_items
from hub.meeting.votes.votes import UNDECIDED, put_by
from office.sessions.documents.dossiers.folders import DossierVersion
from office.sessions.documents.rules import State
from office.sessions.documents.vote_texts import KINDS, dossiers_of


class VoteWarning(NamedTuple):
    """A vote on a draft that is about to be issued.

    `stage` is the end of a catalogue key, and `voted` is the number of the vote's version, if it
    has one.
    """

    title: str
    stage: str
    voted: int | None


def vote_warnings(meeting: Meeting, versions: Iterable[DossierVersion]) -> list[VoteWarning]:
    fresh = (
        version for version in versions if version.state != State.ISSUED and version.kind in KINDS
    )
    return [warning for version in fresh if (warning := _warning(meeting, version))]


def _warning(meeting: Meeting, version: DossierVersion) -> VoteWarning | None:
    for vote in reversed(meeting.votes.values()):
        # Only votes that still stand count.
        if vote.stage is VoteStage.ANNULLED or put_by(meeting, vote):
            continue
        # After a vote on an amendment, a new version is just what is expected.
        declared = vote.stage is VoteStage.DECLARED
        items = drafts(meeting, vote) if declared else text_items(meeting, vote)
        voted = next(
            (text.number for text in vote.texts if text.document == version.document), None
        )
        if declared and voted is None:
            continue
        if any(version.item in dossiers_of(meeting, item) for item in items):
            return VoteWarning(
                version.title, "open" if vote.stage in UNDECIDED else vote.stage, voted
            )
    return None
