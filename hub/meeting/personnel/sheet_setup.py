"""Office-holders are put on a sheet, to be rated or to have their confidence voted on."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event
from hub.meeting.conditions import MAX_TITLE_LENGTH, require_text
from hub.meeting.kinds import Form, Visibility
from hub.meeting.people import Role
from hub.meeting.personnel.consequences import under_the_law
from hub.meeting.personnel.sheets import (
    MOST_CANDIDATES,
    MOST_LINES,
    Excluded,
    PercentBase,
    Sheet,
    SheetKind,
    SheetLine,
)
from hub.meeting.rules.thresholds import MAJORITY_OF_TOTAL, rule_named
from hub.meeting.sitting.namesakes import with_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule
from hub.meeting.votes.vote_refusals import refuse_question, refuse_secret
from hub.meeting.votes.vote_start import LEAST_SECONDS, MOST_SECONDS, VotePrepared

DESK = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})
SECRET = frozenset({Form.SECRET, Form.PAPER})


class SheetQuestion(Command, frozen=True, kw_only=True):
    """What every personnel ballot is put with; left out, its time is the council's setting."""

    allowed: ClassVar = DESK
    title: str
    item: str | None = None
    form: Form = Form.PAPER
    seconds: int | None = None
    repeats: str | None = None
    verifiable: bool = False

    def put(self, meeting: Meeting, sheet: Sheet, limits: tuple[Rule, ...] = ()) -> VotePrepared:
        """Return the ballot before the room, or raise UserError."""
        refuse_question(meeting, self.room, self.item, self.repeats)
        self._refuse_wrong(meeting, sheet)
        seconds = meeting.settings.sheet_duration if self.seconds is None else self.seconds
        if not LEAST_SECONDS <= seconds <= MOST_SECONDS:
            raise UserError("wrong_seconds", least=LEAST_SECONDS, most=MOST_SECONDS)
        return VotePrepared(
            room=self.room,
            title=require_text(self.title, "title_needed"),
            item=self.item,
            form=self.form,
            rule=rule_named(meeting, MAJORITY_OF_TOTAL.id),
            seconds=seconds if self.form is Form.SECRET else 0,
            visibility=Visibility.WHEN_DECLARED,
            names_shown=False,
            repeats=self.repeats,
            sheet=sheet,
            limits=limits,
            verifiable=self.verifiable,
        )

    def _refuse_wrong(self, meeting: Meeting, sheet: Sheet) -> None:
        if self.form not in SECRET:
            raise UserError("sheet_is_secret")
        refuse_secret(meeting, self.form, sheet, verifiable=self.verifiable)
        most = MOST_CANDIDATES if sheet.kind is SheetKind.ELECTION else MOST_LINES
        if not 1 <= len(sheet.lines) <= most:
            raise UserError("sheet_lines", least=1, most=most)


class PrepareRating(SheetQuestion, frozen=True):
    """Put office-holders on one sheet, to be rated in three levels; `excluded` are not rated."""

    persons: tuple[SheetLine, ...]
    excluded: tuple[Excluded, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        sheet = _sheet(meeting, SheetKind.CONFIDENCE_RATING, self.persons, self.excluded)
        return [self.put(meeting, *under_the_law(meeting, sheet)).checked(meeting)]


class PrepareConfidenceVote(SheetQuestion, frozen=True):
    """Put on a sheet whose confidence the council votes on, in two choices."""

    persons: tuple[SheetLine, ...]
    excluded: tuple[Excluded, ...] = ()

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        sheet = _sheet(meeting, SheetKind.CONFIDENCE_VOTE, self.persons, self.excluded)
        return [self.put(meeting, *under_the_law(meeting, sheet)).checked(meeting)]


def _sheet(
    meeting: Meeting,
    kind: SheetKind,
    persons: tuple[SheetLine, ...],
    excluded: tuple[Excluded, ...],
) -> Sheet:
    """Return the sheet that persons are rated or voted on with, as the council has settled."""
    sheet = Sheet(
        kind=kind,
        lines=tuple(checked_line(meeting, line) for line in persons),
        excluded=tuple(_excluded(entry) for entry in excluded),
        base=PercentBase(meeting.settings.sheet_percent_base),
    )
    refuse_twice((*sheet.lines, *sheet.excluded))
    return sheet


def checked_line(meeting: Meeting, line: SheetLine) -> SheetLine:
    """Return a line with its texts in order, or raise UserError."""
    if line.person is not None and line.person not in meeting.people:
        raise UserError("unknown_person")
    return SheetLine(
        name=with_apart(meeting, line.person, require_text(line.name, "name_needed")),
        posts=line.posts.strip()[:MAX_TITLE_LENGTH],
        person=line.person,
        part=line.part,
        born=line.born,
    )


def _excluded(one: Excluded) -> Excluded:
    return Excluded(
        name=require_text(one.name, "name_needed"),
        posts=one.posts.strip()[:MAX_TITLE_LENGTH],
        reason=require_text(one.reason, "reason_needed"),
    )


def refuse_twice(lines: Iterable[SheetLine | Excluded]) -> None:
    """Raise UserError when somebody stands twice in one part: by who they are, or word for word."""
    seen = set[tuple[str, ...]]()
    for line in lines:
        part, person = getattr(line, "part", ""), getattr(line, "person", None)
        name, posts = " ".join(line.name.split()).casefold(), " ".join(line.posts.split())
        key = (part, person) if person else (part, name, posts.casefold())
        if key in seen:
            raise UserError("person_twice", name=line.name)
        seen.add(key)


COMMANDS = (PrepareRating, PrepareConfidenceVote)
EVENTS = ()
