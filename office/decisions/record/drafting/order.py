"""Orders a sitting's paragraphs as things happened, keeping together what belongs to one item.

A paragraph is placed by the first of the events that it rests on.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import TYPE_CHECKING

from office.decisions.record.account import Account, Happening

if TYPE_CHECKING:
    from office.decisions.record.drafting.wording import DraftParagraph

Position = tuple[int, int, int]  # where its section begins, where its span does, and its own event


@dataclass
class Span:
    """A time during which an item was under way. Its start or its end may not be on record."""

    first: Happening
    last: Happening
    start: int
    rooms: set[str]  # where it has not ended

    def covers(self, number: int) -> bool:
        return self.start <= number and (bool(self.rooms) or number <= self.last.number)


def sections(
    account: Account, sitting: str, paragraphs: Sequence[DraftParagraph]
) -> list[tuple[str, list[Span | DraftParagraph]]]:
    """Return the items in their order, each with its spans and paragraphs.

    An item may come again.
    """
    paragraphs = sorted(paragraphs, key=lambda paragraph: paragraph.events[0])
    spans = _spans(account, sitting, paragraphs)
    # A decision on an item that is not under way interrupts the one that is.
    cuts = {
        paragraph.events[0]
        for paragraph in paragraphs
        if paragraph.is_decision
        and not any(entry.covers(paragraph.events[0]) for entry in spans[paragraph.item])
    }
    placed: list[tuple[Position, str, Span | DraftParagraph]] = [
        ((entry.start, entry.start, 0), item, entry)
        for item, item_spans in spans.items()
        for entry in item_spans
    ]
    anchors: dict[str, int] = {}
    for paragraph in paragraphs:
        number = paragraph.events[0]
        if number in cuts or not paragraph.item:
            anchors[paragraph.item] = number
            position = number, 0, number
        elif item_spans := spans[paragraph.item]:
            span = _nearest(item_spans, number)
            passed = (cut for cut in cuts if cut < number and span.covers(cut))
            position = max(passed, default=span.start), span.start, number
        else:
            position = anchors.setdefault(paragraph.item, number), 0, number
        placed.append((position, paragraph.item, paragraph))
    placed.sort(key=lambda entry: entry[0])
    return [
        (item, [entry[2] for entry in run]) for item, run in groupby(placed, lambda entry: entry[1])
    ]


def _nearest(spans: list[Span], number: int) -> Span:
    """Return the span that covers an event, or else the next span, or else the last.

    So what is handed in ahead, such as an amendment, stands where its item is taken up.
    """
    during = [span for span in spans if span.covers(number)]
    return (
        during[-1] if during else next((span for span in spans if number < span.start), spans[-1])
    )


def _spans(
    account: Account, sitting: str, paragraphs: Sequence[DraftParagraph]
) -> dict[str, list[Span]]:
    """Return the times during which each item was under way in a sitting.

    Groups that discuss an item side by side share one span.
    """
    spans: dict[str, list[Span]] = defaultdict(list)
    for happening in account.happenings:
        if (
            happening.sitting != sitting
            or happening.item not in account.items
            or happening.number in account.undone
        ):
            continue
        item_spans = spans[happening.item]
        rooms = item_spans[-1].rooms if item_spans else set()
        if happening.name == "ItemStarted" and rooms - {happening.room}:
            rooms.add(happening.room)
        elif happening.name == "ItemStarted":
            item_spans.append(Span(happening, happening, happening.number, {happening.room}))
        elif happening.name == "ItemFinished" and rooms:
            rooms.discard(happening.room)
            item_spans[-1].last = happening
        elif happening.name == "ItemFinished":  # it began behind closed doors
            after = item_spans[-1].last.number if item_spans else 0
            line_events = (
                paragraph.events[0]
                for paragraph in paragraphs
                if paragraph.item == happening.item and paragraph.events[0] > after
            )
            item_spans.append(
                Span(happening, happening, min((happening.number, *line_events)), set())
            )
    return spans
