"""Proves a session's record: its chain, its results and its boxes, up to the last event."""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from db import journal
from hub.meeting.kinds import VoteStage
from hub.meeting.state.meeting import Meeting
from hub.record.boxes import EMPTY, Box
from hub.record.recount import Recount
from hub.record.recount_keys import check_keys
from hub.record.replay import Step, VerificationError, replay

DIGEST = re.compile(r"\b[0-9a-f]{64}\b")


class VerifiedSession(NamedTuple):
    """A record that fits: the meeting at its end, its head, and every digest a witness may name."""

    meeting: Meeting
    head: journal.Head
    digests: frozenset[str]
    archived: tuple[str, ...] = ()  # counted secret votes whose ballots are not there

    @property
    def declared(self) -> int:
        """How many votes were declared."""
        return sum(vote.stage is VoteStage.DECLARED for vote in self.meeting.votes.values())


def verify_journal(
    rows: Iterable[journal.Row],
    boxes: Mapping[str, Box],
    see: Callable[[Step], None] = lambda _: None,
    *,
    thorough: bool = False,
) -> VerifiedSession:
    """Show `see` each event that fits, or raise Misfit; `thorough` checks ballots' proofs too."""
    recount, meeting, last = Recount(boxes), Meeting(), journal.Head(0, journal.GENESIS)
    digests = set()

    def kept() -> Iterable[journal.Row]:
        nonlocal last
        for row in rows:
            yield row
            last = journal.Head(row.number, row.digest)
            digests.add(row.digest.hex())

    for step in replay(kept()):
        recount.take(step)
        check_keys(step)
        see(step)
        meeting = step.after
    recount.finish(meeting, thorough=thorough)
    archived = tuple(
        vote.id
        for vote in meeting.votes.values()
        if boxes.get(vote.id, EMPTY).archived or (vote.box_discarded and vote.is_counted)
    )
    return VerifiedSession(meeting, last, frozenset(digests | _of_boxes(meeting)), archived)


def _of_boxes(meeting: Meeting) -> set[str]:
    """Return the digests of boxes, which papers print beside those of the journal."""
    votes = meeting.votes.values()
    verifiable = {
        value for vote in votes if vote.box for value in (vote.box.election, vote.box.digest)
    }
    return ({vote.proof for vote in votes} | verifiable) - {""}


def find_digests(text: str) -> list[str]:
    """Return the digests in a text: minutes, an export, a tablet's list, our own lines."""
    return list(dict.fromkeys(DIGEST.findall(text.lower())))


def check_witness(proven: Mapping[int, VerifiedSession], witness: Iterable[str]) -> None:
    """Raise Misfit when a digest somebody kept is in no session: an end was cut, or all rewritten.

    With one session the event that should follow its last one is named, else none.
    """
    known = frozenset().union(*(entry.digests for entry in proven.values()))
    if all(digest in known for digest in witness):
        return
    if len(proven) != 1:
        raise VerificationError(0, "witness")
    ((session, verified_session),) = proven.items()
    cut = VerificationError(verified_session.head.number + 1, "witness")
    cut.session = session
    raise cut
