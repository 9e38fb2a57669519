"""The draft resolutions that a session has voted on, and what their texts must reflect."""

from __future__ import annotations

import re
from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.agenda.purposes import RESOLUTION, says
from hub.meeting.kinds import ItemKind, Outcome
from office.kit.form_marks import mark_of
from office.record.account import in_the_hall
from office.record.resolutions.text.pieces import tidy
from office.record.resolutions.text.revising import Matter

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.shapes import ItemRecord
    from office.record.account import Account, Decision

_NORMATIVE = re.compile(
    r"(về việc |về )?(quy định|ban hành (quy|bảng|định mức)|chính sách|mức (chi|thu|hỗ trợ))"
    r"|(sửa đổi|bãi bỏ).*(quy phạm|/\d{4}/NQ|quy định)",
    re.IGNORECASE,
)


class Decided(Struct, frozen=True, kw_only=True):
    """The last word of the council on one draft."""

    item: str
    vote: str
    passed: bool
    title: str
    at: int  # when the vote opened
    day: date
    matters: tuple[Matter, ...]
    dossiers: tuple[str, ...]  # its item, and those under which the same draft was presented

    @property
    def basis(self) -> str:
        """A mark of the votes that the text rests on."""
        votes = [(one.id, one.vote, one.why) for one in self.matters]
        return mark_of((self.vote, votes)) if self.passed else ""


def decided_in(account: Account) -> list[Decided]:
    """Return them in the order of the programme. A vote that names a resolution counts first."""
    votes: dict[str, list[Decision]] = {}
    for one in account.decisions:
        if not account.votes[one.vote].repeated_by:
            votes.setdefault(one.item, []).append(one)
    found = []
    for item in (one for one in account.export.agenda if one.id in votes):
        named = [one for one in votes[item.id] if says(RESOLUTION, account.votes[one.vote].title)]
        if named or item.kind is ItemKind.DRAFT_RESOLUTION or says(RESOLUTION, item.title):
            found.append(_decided(account, item, named or votes[item.id]))
    return found


def _decided(account: Account, item: ItemRecord, votes: list[Decision]) -> Decided:
    vote = account.votes[votes[-1].vote]
    opened = vote.opened_at or vote.prepared_at
    several = [Matter(id="votes", kind="check", why="votes")] if votes[1:] else []
    own = says(RESOLUTION, item.title) or not says(RESOLUTION, vote.title)
    title = title_in(item.title if own else vote.title)
    same = (
        one.id
        for one in account.export.agenda
        if (item.resolution and one.resolution == item.resolution) or title_in(one.title) == title
    )
    return Decided(
        item=item.id,
        vote=vote.id,
        passed=votes[-1].passed,
        title=title,
        at=_microseconds(opened),
        day=in_the_hall(vote.declared_at or opened).date(),
        matters=(*_matters(account, item.id), *several),
        dossiers=tuple(dict.fromkeys((item.id, *same))),
    )


def _matters(account: Account, item: str) -> Iterator[Matter]:
    """Yield amendments in the order of their votes, and then the issues voted on apart."""
    for one in sorted(account.amendments, key=lambda one: int(one.vote or 0)):
        if one.item == item and one.outcome not in (Outcome.REJECTED, Outcome.WITHDRAWN):
            yield Matter(
                id=one.id,
                kind="amendment",
                text=one.text,
                place=one.place,
                proposer=one.proposer,
                vote=one.vote,
                at=_microseconds(account.by_number[int(one.id)].at),
                why="" if one.outcome is Outcome.ADOPTED else "undecided",
            )
    for issue in (one for one in account.issues if one.item == item):
        why = "issue_adopted" if issue.passed else "issue_rejected"
        yield Matter(id=issue.vote, kind="issue", text=issue.title, vote=issue.vote, why=why)


def _microseconds(moment: str) -> int:
    return round(in_the_hall(moment).timestamp() * 1_000_000)


def title_in(worded: str) -> str:
    """Return a resolution's own title from that of its item or vote."""
    whole = tidy(worded)
    title = re.split(r"(?i)\bnghị quyết\b:?", whole, maxsplit=1)[-1].strip(' ."“”') or whole
    return title[:1].upper() + title[1:]


def seems_normative(title: str) -> bool:
    return bool(_NORMATIVE.match(title))
