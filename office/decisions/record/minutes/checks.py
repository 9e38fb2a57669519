"""Holds manual edits against the journal's votes and attendance.

An edit that contradicts the journal is refused. One that only may do so cannot be compared by a
program, so the secretary confirms it before submitting, and the signers are shown it.
"""

import re
from collections import defaultdict
from collections.abc import Container, Sequence
from itertools import pairwise

from msgspec.structs import replace

from hub.meeting.kinds import ResultStatus, VoteStage
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.minutes.rules import Entry, Finding, changes_counts
from office.papers.paperwork.tokens import NUMBERING, keys_of
from office.papers.paperwork.vote_claims import Claim, claims_in, cues_in
from office.text.official.document import Paragraph, Style

_QUOTED = re.compile(r"“[^“”]*”")
_VOID = (ResultStatus.ANNULLED, ResultStatus.REPLACED)
_NAMING = ("vote:", "list:", "amended:")  # the keys of paragraphs that say what was voted on
_OF_VOTE = (*_NAMING, "result:", "sheet:", "replaced:", "annulled:", "version:")


class JournalCheck:
    """What the journal says of each item's votes, and where those stand among the paragraphs."""

    def __init__(self, account: Account, entries: Sequence[Entry]) -> None:
        paragraphs = [entry.paragraph for entry in entries]
        votes = {
            paragraph.key.removeprefix("vote:"): paragraph.item
            for paragraph in paragraphs
            if _opens_vote(paragraph)
        }
        # The key "" stands for the paragraphs outside any item, which may speak of every vote.
        self._verdicts: dict[str, set[Claim]] = defaultdict(set)
        for vote, item in votes.items():
            for about in ("", item, *account.voted_items.get(vote, ())):
                self._verdicts[about] |= _verdicts_of(account, vote)
        last = {
            paragraph.item: at for at, paragraph in enumerate(paragraphs) if _opens_vote(paragraph)
        }
        self._before_vote = {
            paragraph.key
            for at, paragraph in enumerate(paragraphs)
            if at < last.get(paragraph.item, 0)
        }

    def refusal(self, entry: Entry | None, place: DraftParagraph, new: Paragraph) -> Finding | None:
        """Return why a paragraph cannot read so. Without `entry`, it is a new one below `place`."""
        if entry and changes_counts(entry, new.text):
            return Finding.COUNTS_FIXED
        if self._renames(entry, place, new):
            return Finding.TITLE_FIXED
        added = claims_in(new.text) - claims_in(_drafted(entry))
        is_kept = entry is not None and (entry.counted or entry.paragraph).figures
        if not is_kept and any(self._contradicts(claim, place.item) for claim, _ in added):
            return Finding.COUNT_ADDED
        return None

    def _renames(self, entry: Entry | None, place: DraftParagraph, new: Paragraph) -> bool:
        """Return whether a vote would read as one on something else."""
        was, is_voted = _drafted(entry), place.item in self._verdicts
        key = entry.paragraph.key if entry else ""
        if key.startswith(_NAMING) or (key.startswith("item:") and is_voted):
            return keys_of(was) != keys_of(new.text)
        if key.startswith(_OF_VOTE):
            return _titles_in(was) != _titles_in(new.text)
        is_title = NUMBERING.match(new.text) or "nghị quyết" in new.text.casefold()
        is_heading = new.style in (Style.HEADING, Style.PART, Style.CENTRED) and is_title
        return bool(is_heading and place.item and place.key in self._before_vote)

    def _contradicts(self, claim: Claim, item: str) -> bool:
        """Return whether the journal speaks of what a claim is about, and may say otherwise."""
        if claim is Claim.ATTENDANCE:
            return True
        if item not in self._verdicts:
            return False
        verdicts = self._verdicts[item]
        return verdicts != {claim} if item else claim not in verdicts

    def marked(self, entries: Sequence[Entry]) -> list[Entry]:
        """Return the entries, each pending one with what was found in its edit."""
        shown = [entry.paragraph for entry in entries if entry.paragraph.text]
        beside_vote = {
            paragraph.key
            for pair in pairwise(shown)
            if any(paragraph.key.startswith(_OF_VOTE) for paragraph in pair)
            for paragraph in pair
        }
        return [
            replace(entry, finding=self._finding(entry, beside_vote)) if entry.pending else entry
            for entry in entries
        ]

    def _finding(self, entry: Entry, beside_vote: Container[str]) -> Finding | None:
        """Return why a stored edit is refused or must be confirmed, if it is or must."""
        paragraph, was = entry.paragraph, _drafted(entry)
        if refusal := self.refusal(entry, paragraph, paragraph.block):
            return refusal
        if not paragraph.text or (keys_of(was) == keys_of(paragraph.text) and not paragraph.inset):
            return None
        # Whatever its words, a paragraph at a vote or a new title above one reads as part of it.
        is_shaped = (
            paragraph.inset or paragraph.style is not Style.BODY or NUMBERING.match(paragraph.text)
        )
        at_vote = paragraph.key in beside_vote or (is_shaped and paragraph.key in self._before_vote)
        may_count = paragraph.figures or at_vote or cues_in(paragraph.text) - cues_in(was)
        return Finding.UNCOMPARED if may_count else None


def _opens_vote(paragraph: DraftParagraph) -> bool:
    return paragraph.key.startswith("vote:")


def _verdicts_of(account: Account, vote: str) -> set[Claim]:
    """Return what may be said of a vote's outcome. An election has one for each candidate."""
    record = account.votes.get(vote)
    if record and (record.stage is VoteStage.ANNULLED or record.status in _VOID):
        return {Claim.ANNULLED}
    if record and record.result and not record.sheet:
        return {Claim.PASSED if record.result.passed else Claim.FAILED}
    return {Claim.PASSED, Claim.FAILED}


def _drafted(entry: Entry | None) -> str:
    """Return a paragraph's words before anybody edited it; nothing for a new paragraph."""
    if entry is None:
        return ""
    return entry.counted.text if entry.counted else entry.source


def _titles_in(words: str) -> list[list[str]]:
    """Return the words of each title that a paragraph quotes."""
    return [keys_of(title) for title in _QUOTED.findall(words)]
