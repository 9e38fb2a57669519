"""Proposes tasks from a passage. It stores nothing and gives nothing."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import Connection

from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.giving.dates import Deadline, deadline_in
from office.casework.tasks.giving.splitter import Paragraph, asks_for_work, cut, only_states
from office.casework.tasks.giving.texts import amount_in, product_of, title_of
from office.casework.tasks.passages import Passage
from office.casework.tasks.rules import Source
from office.council.deadlines.calculator import load_deadlines
from office.kit.tabular.cells import format_value
from office.papers.paperwork.drafts import say


class TaskDraft(Struct, frozen=True, kw_only=True):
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
    """The task that is proposed for a fragment. Unless `is_work`, it is left out at first."""

    quote: str
    draft: TaskDraft
    is_work: bool


class Inherited(NamedTuple):
    """The lead and deadline that a heading or an earlier fragment passes on to later words."""

    level: int = -1
    lead: str = ""
    deadline: Deadline | None = None


class Proposer:
    """Reads passages and proposes their tasks. Create it once for many passages."""

    def __init__(self, connection: Connection, today: date) -> None:
        self.today, self.bodies = today, Bodies(connection, today)
        self._deadlines = load_deadlines(connection)

    def read(self, passage: Passage) -> Iterator[tuple[Paragraph, list[Proposal]]]:
        """Yield each paragraph of a passage with the proposals for its fragments."""
        headings = [Inherited()]
        for paragraph in cut(passage.text, single=passage.single):
            if paragraph.marker:
                headings = [heading for heading in headings if heading.level < paragraph.level]
            if paragraph.heading:
                headings.append(self._heading(passage, paragraph, headings[-1]))
                yield paragraph, []
                continue
            inherited, proposals = headings[-1], []
            for fragment in paragraph.fragments:
                proposals.append(self._propose(passage, fragment, inherited))
                inherited = inherited._replace(lead=proposals[-1].draft.lead)
            yield paragraph, proposals

    def _heading(self, passage: Passage, paragraph: Paragraph, inherited: Inherited) -> Inherited:
        """Return what a heading passes on to the paragraphs below it."""
        words = paragraph.fragments[0]
        if words.startswith("|"):
            return inherited
        phrase_matches = self.bodies.named_in(words)
        lead = self.bodies.charge(words).lead or (
            phrase_matches[0].meaning if phrase_matches else inherited.lead
        )
        # A heading without a number stands over any list, until the next such heading.
        level = paragraph.level if paragraph.marker else 0
        return Inherited(level, lead, self._deadline(passage, words) or inherited.deadline)

    def _deadline(self, passage: Passage, words: str) -> Deadline | None:
        """Return the deadline that some words name, if any.

        An unclear one is ignored in a complaint or a paper's title, where "trước Tết" tells when
        something happened.
        """
        deadline = deadline_in(words, passage.day or self.today, self._deadlines.works)
        return deadline if deadline and (deadline.day or not passage.single) else None

    def _propose(self, passage: Passage, fragment: str, inherited: Inherited) -> Proposal:
        """Return the task that is proposed for one fragment.

        Its lead is the body that the fragment names, or else the inherited one, or else the
        source's own. For a `single` passage the source's own comes first.
        """
        charge, deadline = self.bodies.charge(fragment), self._deadline(passage, fragment)
        known = self.bodies.name_of(passage.lead)
        lead = (passage.single and known) or charge.lead or inherited.lead or known
        title, amount, amount_of = _title_and_amount(passage, charge.work or fragment, deadline)
        helping = dict.fromkeys([*charge.helping, *map(self.bodies.name_of, passage.helping)])
        due, basis = self._due(passage, deadline or inherited.deadline)
        draft = TaskDraft(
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
        return Proposal(fragment, draft, _is_work(passage, fragment, bool(lead or deadline)))

    def _due(self, passage: Passage, deadline: Deadline | None) -> tuple[date | None, str]:
        """Return a proposal's deadline and the words that explain it.

        A day that is unclear or has passed gives None and is left to a person, so that no task is
        made late automatically.
        """
        recorded = passage.single or passage.origin.source == Source.PROMISE
        if passage.due and (recorded or not (deadline and deadline.day)):
            day, basis = passage.due, say("giving.by_source", name=passage.origin.source_title)
        elif deadline:
            if deadline.day is None:
                return None, say("giving.by_unread", words=deadline.words)
            day, basis = deadline.day, say("giving.by_words", words=deadline.words)
        else:
            source = passage.origin.source
            rule = Source.CONCLUSION if source == Source.MEETING else source
            due = self._deadlines.due(f"task_{rule}", self.today)
            key = "giving.by_working_days" if due.rule.working else "giving.by_days"
            day = due.day
            basis = say(
                key, count=due.rule.days, day=format_value(self.today), basis=due.rule.basis
            )
        if day < self.today:
            return None, say("giving.by_passed", day=format_value(day), basis=basis)
        return day, basis


def _title_and_amount(
    passage: Passage, work: str, deadline: Deadline | None
) -> tuple[str, int | None, str]:
    """Return a task's title, its amount and the amount's unit.

    A complaint or a paper's title only describes, so its "xa 27 km" is no amount to be done.
    """
    title = title_of(work, deadline.words if deadline and deadline.day else "")
    if passage.single and not asks_for_work(title):
        return title_of(say("giving.deal_with", title=title)), None, ""
    return title or work, *amount_in(title)


def _is_work(passage: Passage, fragment: str, charged: bool) -> bool:
    """Return whether a fragment asks for work. `charged` says that it has a lead or a deadline.

    Much of a resolution only states something, while other sources exist to ask for work.
    """
    if passage.single or passage.origin.source == Source.PROMISE:
        return True
    if passage.origin.source == Source.RESOLUTION and not (charged or asks_for_work(fragment)):
        return False
    return not only_states(fragment)
