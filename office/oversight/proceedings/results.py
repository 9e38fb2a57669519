"""What a body's votes decided on each item, and whether that supports the item's conclusions."""

from collections.abc import Iterator
from typing import Literal, NamedTuple

from hub.meeting.kinds import ItemStage, ResultStatus
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account


class Result(NamedTuple):
    """What became of a question on an item.

    An empty `item` is the whole meeting. A `void` vote has no result that stands.
    """

    item: str
    title: str
    outcome: Literal["adopted", "rejected", "void", "dropped"]
    vote: VoteRecord | None = None


def results_in(account: Account) -> Iterator[Result]:
    """Yield the final result of every question that was voted on, then the dropped items."""
    for vote in account.export.votes:
        for item in account.voted_items.get(vote.id) or (vote.item or "",):
            if item in account.secret or vote.sheet:
                continue
            stands = vote.status is ResultStatus.STANDS or account.drafts.get(item) == vote.id
            if vote.result and stands:
                yield Result(
                    item, vote.title, "adopted" if vote.result.passed else "rejected", vote
                )
            elif not _is_superseded(account, vote, item):
                yield Result(item, vote.title, "void", vote)
    for entry in account.export.agenda:
        if entry.stage is ItemStage.DROPPED and entry.id not in account.secret:
            yield Result(entry.id, entry.title, "dropped")


def _is_superseded(account: Account, vote: VoteRecord, item: str) -> bool:
    """Return whether another vote has taken this one's place, or a former one was restored."""
    successors = {vote.repeated_by, *vote.replaced_by, account.drafts.get(item)}
    if account.restored.get(vote.id):
        return True
    return any(
        other.id in successors or (other.item, other.title) == (vote.item, vote.title)
        for other in account.export.votes
        if (other.opened_at or "", int(other.id)) > (vote.opened_at or "", int(vote.id))
    )


def are_related(account: Account, first: str, second: str) -> bool:
    """Return whether two items are the same, or one is a part of the other."""
    return first in _with_parents(account, second) or second in _with_parents(account, first)


def _with_parents(account: Account, item: str) -> Iterator[str]:
    yield item
    if item in account.items and (parent := account.items[item].parent):
        yield from _with_parents(account, parent)
