"""What the machine makes of a passage. It stores nothing and gives nothing."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct

from office.deadlines.calculator import Deadlines
from office.kit.tables.cells import format_value
from office.paperwork.drafts import say
from office.tasks.giving.bodies import Bodies
from office.tasks.giving.dates import Deadline, deadline_in
from office.tasks.giving.splitter import Paragraph, asks_for_work, cut, only_states
from office.tasks.giving.texts import amount_in, product_of, title_of
from office.tasks.rules import Source

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from office.kit.hooks import Passage


class Draft(Struct, frozen=True, kw_only=True):
    """A task before it is given. `helping` has semicolons between its bodies."""

    title: str = ""
    lead: str = ""
    helping: str = ""
    person: str = ""
    product: str = ""
    amount: int | None = None
    amount_of: str = ""
    due: date | None = None
    due_basis: str = ""


class Proposal(NamedTuple):
    quote: str
    draft: Draft
    is_work: bool


class Above(NamedTuple):
    """What a heading, or the start of a paragraph, says for the words after it."""

    level: int = -1
    lead: str = ""
    deadline: Deadline | None = None


class Proposer:
    def __init__(self, connection: Connection, today: date) -> None:
        self.today, self.bodies = today, Bodies(connection, today)
        self._deadlines = Deadlines(connection)

    def read(self, passage: Passage) -> Iterator[tuple[Paragraph, list[Proposal]]]:
        headings = [Above()]
        for paragraph in cut(passage.text, single=passage.single):
            if paragraph.marker:
                headings = [heading for heading in headings if heading.level < paragraph.level]
            if paragraph.heading:
                headings.append(self._heading(passage, paragraph, headings[-1]))
                yield paragraph, []
                continue
            above, proposals = headings[-1], []
            for piece in paragraph.pieces:
                proposals.append(self._propose(passage, piece, above))
                above = above._replace(lead=proposals[-1].draft.lead)
            yield paragraph, proposals

    def _heading(self, passage: Passage, paragraph: Paragraph, above: Above) -> Above:
        words = paragraph.pieces[0]
        if words.startswith("|"):
            return above
        phrase_matches = self.bodies.named_in(words)
        lead = self.bodies.charge(words).lead or (
            phrase_matches[0].meaning if phrase_matches else above.lead
        )
        # A heading without a number stands over any list, until the next such heading.
        level = paragraph.level if paragraph.marker else 0
        return Above(level, lead, self._deadline(passage, words) or above.deadline)

    def _deadline(self, passage: Passage, words: str) -> Deadline | None:
        """In a complaint or a paper's title, "trước Tết" tells when something happened."""
        deadline = deadline_in(words, passage.day or self.today, self._deadlines.works)
        return deadline if deadline and (deadline.day or not passage.single) else None

    def _propose(self, passage: Passage, piece: str, above: Above) -> Proposal:
        charge, deadline = self.bodies.charge(piece), self._deadline(passage, piece)
        known = self.bodies.name_of(passage.lead)
        lead = (passage.single and known) or charge.lead or above.lead or known
        title, amount, amount_of = _worded(passage, charge.work or piece, deadline)
        helping = dict.fromkeys([*charge.helping, *map(self.bodies.name_of, passage.helping)])
        due, basis = self._due(passage, deadline or above.deadline)
        draft = Draft(
            title=title,
            lead=lead,
            helping="; ".join(value for value in helping if value != lead),
            person=passage.person if lead == known else "",
            product=product_of(title),
            amount=amount,
            amount_of=amount_of,
            due=due,
            due_basis=basis,
        )
        return Proposal(piece, draft, _is_work(passage, piece, bool(lead or deadline)))

    def _due(self, passage: Passage, deadline: Deadline | None) -> tuple[date | None, str]:
        """A day that is unclear or has passed is left to a person: no machine makes one late."""
        recorded = passage.single or passage.origin.source == Source.PROMISE
        if passage.due and (recorded or not (deadline and deadline.day)):
            day, basis = passage.due, say("giving.by_source", name=passage.origin.source_title)
        elif deadline:
            if deadline.day is None:
                return None, say("giving.by_unread", words=deadline.words)
            day, basis = deadline.day, say("giving.by_words", words=deadline.words)
        else:
            due = self._deadlines.due(f"task_{passage.origin.source}", self.today)
            key = "giving.by_working_days" if due.rule.working else "giving.by_days"
            day = due.day
            basis = say(
                key, count=due.rule.days, day=format_value(self.today), basis=due.rule.basis
            )
        if day < self.today:
            return None, say("giving.by_passed", day=format_value(day), basis=basis)
        return day, basis


def _worded(passage: Passage, work: str, deadline: Deadline | None) -> tuple[str, int | None, str]:
    """A complaint or a paper's title describes: "xa 27 km" is no amount to be done."""
    title = title_of(work, deadline.words if deadline and deadline.day else "")
    if passage.single and not asks_for_work(title):
        return title_of(say("giving.deal_with", title=title)), None, ""
    return title or work, *amount_in(title)


def _is_work(passage: Passage, piece: str, charged: bool) -> bool:
    """Much of a resolution only states; other sources are there to ask for something."""
    if passage.single or passage.origin.source == Source.PROMISE:
        return True
    if passage.origin.source == Source.RESOLUTION and not (charged or asks_for_work(piece)):
        return False
    return not only_states(piece)
