"""Writes the annexes on votes in series, amendments and the programme's versions.

Each issue or draft of a series is a part.
"""

from collections.abc import Iterable

from hub.catalogue import text
from hub.meeting.agenda.agenda_changes import Difference
from hub.meeting.agenda.agenda_versions import unvoted
from hub.meeting.agenda.next_items import left_open
from hub.meeting.agenda.progress import left_unvoted
from hub.meeting.kinds import Choice, ItemStage, Outcome, SeriesKind, SubjectKind, VoteStage
from hub.meeting.rules.thresholds import percent
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.procedure_state import Amendment, Draft, Series, Version
from hub.meeting.state.vote_state import Subject, Vote
from hub.meeting.votes.drafts import deciding
from hub.meeting.votes.vote_subjects import (
    amendment_outcome,
    deciding_vote,
    of_amendment,
    outcome_of,
    vote_about,
)
from hub.record.box_export import box_record
from hub.web.rendering import format_timestamp
from office.kit.rendering import format_percent as written
from office.sessions.session.paper.verifiable import brief
from office.text.official.document import Block, Paragraph, Style, Table

NOTHING = "–"
WIDTHS = (12.0, 66.0, 27.0, 28.0, 19.0, 19.0)
TableRow = tuple[str, ...]


class Annex:
    def __init__(self, meeting: Meeting, language: str) -> None:
        self.meeting = meeting
        self.language = language

    def say(self, key: str, **values: object) -> str:
        return text(self.language, f"office.annex_{key}", **values)

    def word(self, key: str, **values: object) -> str:
        return text(self.language, f"words.{key}", **values)

    def name(self, person: str | None) -> str:
        known = told_apart(self.meeting).get(person or "")
        return known.name if known else person or ""

    # What was voted on in parts.

    def series(self) -> tuple[Block, ...]:
        blocks: list[Block] = []
        procedure = self.meeting.procedure
        for item in dict.fromkeys(amendment.item for amendment in procedure.amendments.values()):
            rows = self._amendments(item)
            title = self.meeting.items[item].title
            blocks += [
                Paragraph(self.say("amendments", title=title), Style.HEADING),
                self._grid(rows),
            ]
        for series in procedure.series.values():
            blocks += [*self._head(series), self._grid(self._rows(series))]
        blocks += self._boxes(
            vote for vote in self.meeting.votes.values() if blocks and not vote.is_standalone
        )
        return tuple(blocks)

    def parts_of(self, vote: Vote) -> tuple[Block, ...]:
        of = vote.about.of if vote.about else ""
        series = self.meeting.procedure.series.get(of)
        whole = vote.about and vote.about.kind in (SubjectKind.WHOLE, SubjectKind.CONSENT)
        if series is None or not whole:
            return ()
        return (*self._head(series), self._grid(self._rows(series)))

    def _boxes(self, votes: Iterable[Vote]) -> list[Paragraph]:
        boxes = ((vote, box_record(vote)) for vote in votes if vote.stage is VoteStage.DECLARED)
        return [
            Paragraph(f"“{vote.title}”: {brief(box, self.language)}") for vote, box in boxes if box
        ]

    def _head(self, series: Series) -> tuple[Paragraph, ...]:
        lines = [Paragraph(self.say(series.kind, title=series.title), Style.HEADING)]
        if series.dropped:
            lines.append(Paragraph(self.say("dropped", reason=series.dropped)))
        return tuple(lines)

    def _grid(self, rows: list[TableRow]) -> Table:
        heads = [self.say("head_order"), self.say("head_content"), self.say("head_outcome")]
        heads += [self.word(choice) for choice in Choice]
        return Table(tuple(heads), tuple(rows), WIDTHS)

    def _amendments(self, item: str) -> list[TableRow]:
        procedure = self.meeting.procedure
        amendments = (procedure.amendments[key] for key in procedure.order)
        ours = (amendment for amendment in amendments if amendment.item == item)
        return [self._amendment(number, amendment) for number, amendment in enumerate(ours, 1)]

    def _amendment(self, number: int, amendment: Amendment) -> TableRow:
        by = self.say("proposed", name=amendment.body or self.name(amendment.person))
        content = ": ".join(part for part in (amendment.place, amendment.text) if part)
        ended = amendment_outcome(self.meeting, amendment)
        vote = vote_about(self.meeting, of_amendment(amendment))
        return (str(number), f"{content} ({by})", *self._came_to(ended, vote))

    def _rows(self, series: Series) -> list[TableRow]:
        rows = [
            self._part(series, number, part) for number, part in enumerate(series.parts.values(), 1)
        ]
        issues = series.kind is SeriesKind.ISSUES
        about = SubjectKind.WHOLE if issues else SubjectKind.CONSENT
        draft = series.item if issues else None
        vote = deciding_vote(self.meeting, Subject(kind=about, of=series.id), draft)
        listed = sum(part.out_by is None for part in series.parts.values())
        called = self.word("the_whole") if issues else self.say("list", count=listed)
        return [*rows, ("", called, *self._came_to(outcome_of(vote), vote))]

    def _part(self, series: Series, number: int, part: Draft) -> TableRow:
        """Return a part's row. It has no counts if the vote on the whole list decided it."""
        vote = deciding_vote(self.meeting, deciding(series, part), part.item)
        title = part.title
        if part.out_by:
            title = f"{title} ({self.say('taken_out', name=self.name(part.out_by))})"
        apart = vote and vote.about != Subject(kind=SubjectKind.CONSENT, of=series.id)
        return (str(number), title, *self._came_to(outcome_of(vote), vote if apart else None))

    def _came_to(self, ended: Outcome, vote: Vote | None) -> TableRow:
        """Return the cells for the outcome and the three counts.

        An undeclared vote has no counts.
        """
        word = self.word(f"outcome_{ended}")
        if vote is None or vote.result is None or vote.tally is None or vote.frozen is None:
            return (word, NOTHING, NOTHING, NOTHING)
        share = written(percent(vote.tally.in_favour, vote.frozen.total), self.language)
        figures = (f"{vote.tally.in_favour} ({share})", str(vote.tally.against))
        return (word, *figures, str(vote.tally.abstain))

    # The programme as the council adopted it.

    def programme(self) -> tuple[Block, ...]:
        versions = self.meeting.procedure.versions
        if not versions:
            return ()
        blocks = [block for version in versions for block in self._version(version)]
        since = unvoted(self.meeting)
        if since:
            blocks += self._changes(self.word("version_since"), since)
        return (*blocks, Paragraph(self.say("programme_now"), Style.HEADING), self._items())

    def _version(self, version: Version) -> list[Block]:
        vote = self.meeting.votes.get(version.vote)
        got = vote.tally.in_favour if vote and vote.tally else 0
        total = vote.frozen.total if vote and vote.frozen else 0
        at = format_timestamp(self.meeting.hours.of(version.at))
        content = self.say("version", number=version.number, at=at, got=got, total=total)
        proposal = self.meeting.procedure.proposals.get(version.proposal or "")
        blocks: list[Block] = [Paragraph(content, Style.HEADING)]
        if proposal:
            blocks.append(Paragraph(self.say("reason", reason=proposal.reason)))
        blocks += self._changes(self.say("voted"), version.voted)
        return blocks + self._changes(self.word("changed_unvoted"), version.unvoted)

    def _changes(self, title: str, changes: tuple[Difference, ...]) -> list[Block]:
        if not changes:
            return []
        heads = (self.say("head_order"), self.say("head_content"), self.say("head_change"))
        rows = tuple(
            (str(difference.number), difference.title, self._change(difference))
            for difference in changes
        )
        return [Paragraph(title), Table(heads, rows, (12.0, 90.0, 70.0))]

    def _change(self, difference: Difference) -> str:
        if not difference.field:
            return self.word(f"differs_{difference.kind}", number=difference.number)
        field = self.word(f"differs_{difference.field}")
        if difference.field == "kind":
            return field
        was, now = (
            self._value(difference.field, difference.was),
            self._value(difference.field, difference.now),
        )
        return self.say("from_to", field=field, was=was, now=now)

    def _value(self, field: str, value: str) -> str:
        sitting = self.meeting.sittings.get(value) if field == "sitting" else None
        return sitting.title if sitting else value or NOTHING

    def _items(self) -> Table:
        heads = ("head_order", "head_content", "head_presenter", "head_minutes")
        items = [self.meeting.items[key] for key in self.meeting.agenda]
        left = dict.fromkeys(left_open(self.meeting), f" ({self.word('item_not_begun')})")
        left |= dict.fromkeys(left_unvoted(self.meeting), f" ({self.word('item_unvoted')})")
        rows = tuple(
            (
                str(number),
                item.title + left.get(item.id, ""),
                item.presenter,
                str(item.minutes or NOTHING),
            )
            for number, item in enumerate(items, 1)
            if item.stage is not ItemStage.DROPPED
        )
        return Table(tuple(self.say(head) for head in heads), rows, (12.0, 92.0, 48.0, 20.0))
