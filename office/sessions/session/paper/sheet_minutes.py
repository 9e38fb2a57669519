"""The counting committee's record of a personnel ballot: the same on paper and electronic.

Dots are printed where something must be written by hand.
"""

from hub.catalogue import text
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.consequences import is_on_all_delegates
from hub.meeting.personnel.sheet_results import Standing, as_told, base_of, outcomes
from hub.meeting.personnel.sheets import MARKS, SheetKind, SheetLine, SheetTally
from hub.meeting.rules.thresholds import percent
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.unreached import unreached_counts
from hub.meeting.votes.votes import frozen_of, sheet_of
from hub.web.rendering import format_timestamp
from office.kit.rendering import format_percent as written
from office.sessions.session.paper.unreached import unreached_rows
from office.sessions.session.paper.verifiable import box_blocks, form_blocks
from office.text.official.document import (
    DOTS,
    Block,
    Paragraph,
    Signer,
    Style,
    Table,
    fact_paragraphs,
    hand_signers,
)

PAPERS = ("issued", "returned", "valid", "invalid")
SILENT = frozenset({"none", "not_reached", "outvoted"})


def person_words(name: str, posts: str, stands_for: str, language: str) -> str:
    stands = stands_for and text(language, "ballots.stands_for", post=stands_for)
    return ", ".join(part for part in (name, posts, stands) if part)


class CountingRecord:
    """Builds the counting record of one personnel ballot in one language.

    Figures appear once they are declared or, with `counts`, once the vote has closed.
    """

    def __init__(self, meeting: Meeting, vote: Vote, language: str, *, counts: bool) -> None:
        self.meeting = meeting
        self.vote = vote
        self.language = language
        self.sheet = sheet_of(vote)
        shows_figures = vote.stage is VoteStage.DECLARED or (
            counts and vote.stage is VoteStage.CLOSED
        )
        self.tally: SheetTally | None = vote.sheet_tally if shows_figures else None

    def say(self, key: str, **values: object) -> str:
        return text(self.language, f"ballots.record.{key}", **values)

    def outcome(self, number: str = "") -> tuple[Block, ...]:
        return (self._results(), *self._bases(), *self._conclusions(number))

    def blocks(self) -> tuple[Block, ...]:
        return (
            Paragraph(
                self.say("kind", kind=text(self.language, f"ballots.kind.{self.sheet.kind}"))
            ),
            *form_blocks(self.vote, self.language),
            *self._committee(),
            Paragraph(self.say("papers"), Style.HEADING),
            *self._papers(),
            Paragraph(self.say("results"), Style.HEADING),
            *self.outcome("3. "),
            *self._excluded(),
            *box_blocks(self.meeting, self.vote, self.language),
            Paragraph(self.say("closing")),
        )

    def _committee(self) -> tuple[Paragraph, ...]:
        members = self._members()
        time = "time_voting" if self.vote.verifiable else "time"  # its count waits for the keys
        rows = [(self.say(time), self._span()), (self.say("head"), members[0])]
        rows += [(self.say("member"), name) for name in members[1:]]
        return fact_paragraphs(rows)

    def _members(self) -> list[str]:
        committee = self.vote.committee
        people = told_apart(self.meeting)
        names = [people[member].name for member in committee.members] if committee else []
        return names or [DOTS * 3] * 3

    def _span(self) -> str:
        since, until = (
            format_timestamp(self.meeting.hours.of(at)) if at else DOTS
            for at in (self.vote.opened_at, self.vote.closed_at)
        )
        return self.say("from_to", since=since, until=until)

    def _papers(self) -> tuple[Paragraph, ...]:
        frozen = self.vote.frozen
        rows = [
            (self.say("total"), str(frozen.total) if frozen else DOTS),
            (self.say("present"), str(frozen.present) if frozen else DOTS),
        ]
        for name in PAPERS:
            value = str(getattr(self.tally, name)) if self.tally else DOTS
            rows.append((text(self.language, f"ballots.{name}"), value))
        if self.tally:
            rows += unreached_rows(unreached_counts(self.vote), self.language)
        return fact_paragraphs(rows)

    def _results(self) -> Table:
        marks = MARKS[self.sheet.kind]
        heads = tuple(text(self.language, f"ballots.mark.{mark}") for mark in marks)
        by_line = bool(self.tally and any(line.invalid for line in self.tally.lines))
        more = (text(self.language, "ballots.line_invalid"),) if by_line else ()
        rows = tuple(self._row(row, by_line=by_line) for row in range(len(self.sheet.lines)))
        widths = (12.0, 70.0, *[28.0] * len(marks), *[18.0] * len(more))
        first = (self.say("number"), text(self.language, "ballots.person"))
        return Table((*first, *heads, *more), rows, widths)

    def _row(self, row: int, *, by_line: bool) -> tuple[str, ...]:
        """Return one person's cells. `by_line` adds how often their line was invalid."""
        line = self.sheet.lines[row]
        figures = [self._figure(row, mark) for mark in MARKS[self.sheet.kind]]
        invalid = [str(self.tally.lines[row].invalid)] if by_line and self.tally else []
        return (str(row + 1), self.person(line), *figures, *invalid)

    def person(self, line: SheetLine) -> str:
        return person_words(line.name, line.posts, self._post(line), self.language)

    def _post(self, line: SheetLine) -> str:
        return next((part.name for part in self.sheet.parts if part.id == line.part), "")

    def _figure(self, row: int, mark: str) -> str:
        if self.tally is None:
            return DOTS
        count = next(n for key, n in self.tally.lines[row].counts.items() if key == mark)
        bases = [base_of(self.vote), *([frozen_of(self.vote).total] if self._of_ballots() else [])]
        shares = (written(percent(count, base), self.language) for base in bases)
        return f"{count} ({'; '.join(shares)})"

    def _of_ballots(self) -> bool:
        """Return whether the law's limits are shares of the ballots and not of all delegates.

        The form in the model regulations then also shows the share of all delegates.
        """
        return bool(self.vote.limits) and not is_on_all_delegates(self.vote.limits)

    def _bases(self) -> tuple[Paragraph, ...]:
        if self.tally is None or self.vote.frozen is None:
            return ()
        base = text(self.language, f"ballots.base.{self.sheet.base}")
        shares = text(self.language, "ballots.shares_of", base=base, of=base_of(self.vote))
        total = self.vote.frozen.total
        if self.sheet.kind is SheetKind.ELECTION:  # consequences follow only from confidence
            return (Paragraph(f"{shares}."),)
        if self._of_ballots():
            shares += "; " + text(self.language, "paper.second_share", total=total)
            follows = text(self.language, "ballots.follows_returned", total=self.tally.returned)
        else:
            follows = text(self.language, "ballots.follows_total", total=total)
        return (Paragraph(f"{shares}. {follows}."),)

    def _conclusions(self, number: str) -> tuple[Block, ...]:
        """Return the consequence for each person.

        Until the result is declared, there are only dots.
        """
        if self.vote.stage is not VoteStage.DECLARED or self.tally is None:
            return (Paragraph(self.say("open", dots=DOTS * 4)),)
        ended = zip(self.sheet.lines, as_told(self.vote, outcomes(self.vote)), strict=True)
        lines = [(line.name, self.follows(line, end)) for line, end in ended if end not in SILENT]
        lines += self.vacant()
        nobody = "nobody_elected" if self.sheet.kind is SheetKind.ELECTION else "nobody"
        head = Paragraph(number + self.say("conclusion"), Style.HEADING)
        return (head, *fact_paragraphs(lines)) if lines else (head, Paragraph(self.say(nobody)))

    def follows(self, line: SheetLine, outcome: str) -> str:
        post = self._post(line)
        if outcome == Standing.ELECTED and post:
            return self.say("elected_to", post=post)
        return text(self.language, f"ballots.outcome.{outcome}")

    def vacant(self) -> list[tuple[str, str]]:
        ended = zip(self.sheet.lines, outcomes(self.vote), strict=True)
        won = [line.part for line, outcome in ended if outcome == Standing.ELECTED]
        left = [(part.name, part.seats - won.count(part.id)) for part in self.sheet.parts]
        return [(name, self.say("vacant", seats=free)) for name, free in left if free > 0]

    def _excluded(self) -> tuple[Block, ...]:
        if not self.sheet.excluded:
            return ()
        rows = tuple(
            (entry.name, ", ".join(part for part in (entry.posts, entry.reason) if part))
            for entry in self.sheet.excluded
        )
        return (
            Paragraph(text(self.language, "ballots.excluded"), Style.HEADING),
            *fact_paragraphs(rows),
        )

    def signers(self) -> tuple[Signer, ...]:
        """Return who signs.

        For an electronic box without a committee, the secretary and chair do.
        """
        if self.vote.form is Form.SECRET and self.vote.committee is None:
            return hand_signers(self.say("secretary"), self.say("chair"))
        chief = Signer("", self.say("chief"), self._members()[0] if self.vote.committee else "")
        return (*hand_signers(self.say("members"), self.say("secretary")), chief)
