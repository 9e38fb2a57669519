"""What must lie in the secret boxes, and what must not be there any more."""

import hashlib
from collections.abc import Mapping
from typing import NamedTuple

from db.box_lines import CountedLine, SheetCount, count_lines
from hub.meeting.kinds import Choice, Form, VoteStage
from hub.meeting.state.box_state import VoteBox
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Tally, Vote
from hub.meeting.verifiable.layout import lines_of
from hub.meeting.votes.secret_ballots import paper_of
from hub.meeting.votes.votes import sheet_of, tally_of
from hub.record.encrypted import Stored, ballot_problem, decrypt_counts
from hub.record.replay import VerificationError
from hub.verifiable.record import is_archived


class Box(NamedTuple):
    """What the database and the folder of keys hold of one vote's box.

    `counted` are the opened ballots, each its random key and its choice, in the order of the keys;
    `lines` those of whole sheets, taken apart person by person; `encrypted` a verifiable vote's.
    """

    counted: tuple[tuple[bytes, str], ...] = ()
    lines: tuple[CountedLine, ...] = ()
    sealed: int = 0
    key: bool = False
    encrypted: Stored = ()

    @property
    def archived(self) -> bool:
        return is_archived([ballot for _, ballot in self.encrypted])


EMPTY = Box()


def is_gone(vote: Vote, boxes: Mapping[str, Box]) -> bool:
    """Say whether nothing is left of a plain secret box that had ballots."""
    return (
        bool(vote.given) and not vote.box and boxes.get(vote.id, EMPTY)._replace(key=False) == EMPTY
    )


def recount_box(vote: Vote, box: Box) -> tuple[Tally, str] | None:
    """Return the opened box's tally and proof; None when it holds what is no ballot."""
    if vote.box:
        return _unlocked_choices(vote, vote.box)
    digest, choices = hashlib.sha256(b"box:"), []
    for random, text in box.counted:
        try:
            choice = Choice(text)
        except ValueError:
            return None
        digest.update(random + paper_of(choice))
        choices.append(choice)
    tally = tally_of(
        vote,
        in_favour=choices.count(Choice.FOR),
        against=choices.count(Choice.AGAINST),
        abstain=choices.count(Choice.ABSTAIN),
    )
    return tally, digest.hexdigest()


def _unlocked_choices(vote: Vote, box: VoteBox) -> tuple[Tally, str] | None:
    if vote.sheet or not (counts := decrypt_counts(box)):
        return None
    in_favour, against, abstain = counts
    return tally_of(vote, in_favour=in_favour, against=against, abstain=abstain), box.digest


def _unlocked_sheets(vote: Vote, box: VoteBox) -> SheetCount | None:
    if not (counts := decrypt_counts(box)):
        return None
    valid = len(box.trackers) - counts[0]
    return SheetCount(valid, counts[0], lines_of(sheet_of(vote), counts, valid), box.digest)


def recount_box_sheets(vote: Vote, box: Box) -> SheetCount | None:
    """Return an opened box of sheets counted again; None when it holds what is not this sheet's."""
    if vote.box:
        return _unlocked_sheets(vote, vote.box)
    try:
        return count_lines(sheet_of(vote), box.lines)
    except ValueError:
        return None


def check_boxes(
    meeting: Meeting, boxes: Mapping[str, Box], last: Mapping[str, int], *, thorough: bool
) -> None:
    """Raise Misfit unless every box holds what its vote's stage says; `last` numbers its events."""
    verification_errors = []
    for name in {*boxes, *meeting.votes}:
        vote = meeting.votes.get(name)
        what = box_problem(vote, boxes.get(name, EMPTY), thorough=thorough)
        if what:
            verification_errors.append(VerificationError(last.get(name, meeting.number), what))
    if verification_errors:
        raise min(verification_errors, key=lambda misfit: misfit.number)


def box_problem(vote: Vote | None, box: Box, *, thorough: bool) -> str:
    """Say what is wrong with a vote's box, if anything is; an opened one is counted elsewhere."""
    if vote is None or vote.form is not Form.SECRET:
        return "stray_box" if box != EMPTY else ""
    if vote.box is None:
        return _wrong_sealed(vote, box)
    if box != Box(encrypted=box.encrypted):
        return "stray_box"
    return ballot_problem(vote, box.encrypted, thorough=thorough)


def _wrong_sealed(vote: Vote, box: Box) -> str:
    if box.encrypted or (box.counted if vote.sheet else box.lines):
        return "stray_box"
    held = len(vote.given)
    if vote.stage is VoteStage.OPEN:
        return "" if (box.sealed, count_opened(vote, box)) == (held, 0) else "box_amount"
    if vote.stage is VoteStage.COUNTING:
        lies = (box.sealed, count_opened(vote, box))
        return "" if lies in ((held, 0), (0, held)) else "box_amount"
    if box.sealed:
        return "sealed_left"
    return "key_left" if box.key else ""


def count_opened(vote: Vote, box: Box) -> int:
    """Return how many opened ballots lie in a box; of sheets those that still hold together."""
    if vote.sheet is None:
        return len(box.counted)
    count = recount_box_sheets(vote, box)
    return -1 if count is None else count.ballots
