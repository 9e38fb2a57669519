"""The draft resolutions that a session has voted on, and what their texts must reflect."""

import re
from collections.abc import Iterator
from datetime import date

from msgspec import Struct

from hub.meeting.agenda.purposes import RESOLUTION, says
from hub.meeting.kinds import ItemKind, Outcome, ResultStatus
from hub.record.shapes import ItemRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account, Decision, to_local_time
from office.decisions.record.resolutions.text.final_text import VOTES, Matter
from office.decisions.record.resolutions.text.fragments import tidy
from office.kit.fingerprints import fingerprint_of
from office.kit.text import capfirst

_NORMATIVE = re.compile(
    r"(về việc |về )?(quy định|ban hành (quy|bảng|định mức)|chính sách|mức (chi|thu|hỗ trợ))"
    r"|(sửa đổi|bãi bỏ).*(quy phạm|/\d{4}/NQ|quy định)",
    re.IGNORECASE,
)


class DraftDecision(Struct, frozen=True, kw_only=True):
    item: str
    vote: str
    passed: bool
    title: str
    at: int  # when the vote opened
    day: date
    matters: tuple[Matter, ...]
    dossiers: tuple[str, ...]  # its item, and those under which the same draft was presented
    versions: tuple[int, ...] = ()  # of draft and annexes, if the vote recorded them
    lost_ground: str = ""  # an annulled or replaced vote that it rests on

    @property
    def stands(self) -> bool:
        """Whether it passed, and every result that it rests on still counts."""
        return self.passed and not self.lost_ground

    @property
    def basis(self) -> str:
        """A fingerprint of the votes that the text rests on. It is empty unless it stands."""
        return self._fingerprint() if self.stands else ""

    def supports(self, basis: str) -> bool:
        """Return whether a stored `basis` still matches these votes.

        Earlier releases also put into it whether the item had several votes.
        """
        return self.stands and basis in (self._fingerprint(), self._fingerprint((VOTES, "", VOTES)))

    def _fingerprint(self, *more: tuple[str, str, str]) -> str:
        votes = [
            (matter.id, matter.vote, matter.why)
            for matter in self.matters
            if matter.kind != "check"
        ]
        return fingerprint_of((self.vote, [*votes, *more]))


def draft_decisions(account: Account) -> list[DraftDecision]:
    standing = {decision.item: decision for decision in account.decisions}
    decisions = []
    for item in (entry for entry in account.export.agenda if entry.id in standing):
        votes = [account.votes[value] for value, on in account.voted_items.items() if item.id in on]
        named = [vote for vote in votes if says(RESOLUTION, vote.title)]
        if named or item.kind is ItemKind.DRAFT_RESOLUTION or says(RESOLUTION, item.title):
            decisions.append(_decided(account, item, standing[item.id], named or votes))
    return decisions


def _checks(account: Account, vote: str, votes: list[VoteRecord]) -> Iterator[Matter]:
    """Yield a matter to check if the item has a conflicting result, or another valid one."""
    if any(later == vote for _, later in account.conflicts):
        yield Matter(id=VOTES, kind="check", why="conflict")
    elif any(entry.id != vote and entry.status is ResultStatus.STANDS for entry in votes):
        yield Matter(id=VOTES, kind="check", why=VOTES)


def _decided(
    account: Account, item: ItemRecord, decision: Decision, votes: list[VoteRecord]
) -> DraftDecision:
    """Describe the decision on one item. `votes` are all that were held on its draft."""
    vote = account.votes[decision.vote]
    opened = vote.opened_at or vote.prepared_at
    uses_item_title = says(RESOLUTION, item.title) or not says(RESOLUTION, vote.title)
    title = title_in(item.title if uses_item_title else vote.title)
    same_draft = (
        entry.id
        for entry in account.export.agenda
        if (item.resolution and entry.resolution == item.resolution)
        or title_in(entry.title) == title
    )
    return DraftDecision(
        item=item.id,
        vote=vote.id,
        passed=decision.passed,
        lost_ground=decision.lost_ground,
        title=title,
        at=_microseconds(opened),
        day=to_local_time(vote.declared_at or opened).date(),
        matters=(*_matters(account, item.id), *_checks(account, vote.id, votes)),
        versions=tuple(text.version for text in vote.texts if text.item == item.id),
        dossiers=tuple(dict.fromkeys((item.id, *same_draft))),
    )


def _matters(account: Account, item: str) -> Iterator[Matter]:
    """Yield amendments in the order of their votes, and then the issues voted on apart."""
    for amendment in sorted(account.amendments, key=lambda entry: int(entry.vote or 0)):
        if amendment.item == item and amendment.outcome not in (
            Outcome.REJECTED,
            Outcome.WITHDRAWN,
        ):
            yield Matter(
                id=amendment.id,
                kind="amendment",
                text=amendment.text,
                place=amendment.place,
                proposer=amendment.proposer,
                vote=amendment.vote,
                at=_microseconds(account.by_number[int(amendment.id)].at),
                why="" if amendment.outcome is Outcome.ADOPTED else "undecided",
            )
    for issue in (entry for entry in account.issues if entry.item == item):
        reason = "issue_adopted" if issue.passed else "issue_rejected"
        yield Matter(id=issue.vote, kind="issue", text=issue.title, vote=issue.vote, why=reason)


def _microseconds(moment: str) -> int:
    return round(to_local_time(moment).timestamp() * 1_000_000)


def title_in(worded: str) -> str:
    """Return a resolution's own title from that of its item or vote."""
    whole = tidy(worded)
    title = re.split(r"(?i)\bnghị quyết\b:?", whole, maxsplit=1)[-1].strip(' ."“”') or whole
    return capfirst(title)


def seems_normative(title: str) -> bool:
    """Guess from its title whether a resolution is a normative legal act."""
    return bool(_NORMATIVE.match(title))
