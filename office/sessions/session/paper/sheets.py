"""Builds the printed sheets: attendance, named vote, ballots, counting records and annexes."""

from msgspec import Struct
from msgspec.structs import replace

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.meeting.kinds import AttendanceKind, Choice
from hub.meeting.people import Person
from hub.meeting.personnel.sheets import MOST_LINES
from hub.meeting.sitting.attendance import (
    ABSENT,
    HERE,
    present_delegates,
    quorum_of,
    total_delegates,
)
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import group_of, told_apart
from hub.meeting.state.meeting import Attendance, Meeting
from hub.meeting.state.vote_state import Vote
from hub.web.rendering import format_timestamp
from office.kit.rendering import paper_mark
from office.sessions.session.paper.closed_business import filtered_report, marked_form
from office.sessions.session.paper.minutes import minutes_of
from office.sessions.session.paper.procedure import Annex
from office.sessions.session.paper.results import Results
from office.sessions.session.paper.rounds import heading_of
from office.sessions.session.paper.sealing import sealing_record
from office.sessions.session.paper.sheet_ballots import ballots_of, title_of
from office.sessions.session.paper.sheet_minutes import CountingRecord
from office.text.official.document import (
    DOTS,
    EMPTY,
    TICKED,
    Ballots,
    Block,
    Paragraph,
    Printout,
    Table,
    fact_paragraphs,
    hand_signers,
)
from office.text.official.texts import place_of

MOST_COPIES = 500
KEYS = ("roll", "named", "ballots", "minutes", "results", "series", "programme")
ANNEXES = frozenset({"results", "series", "programme"})
VOTING_FORMS = frozenset({"named", "ballots", "minutes", "sealing"})


class PrintRequest(Struct, frozen=True, kw_only=True):
    meeting: Meeting
    language: str
    now: int
    digest: str
    sitting: str | None = None
    item: str | None = None
    vote: Vote | None = None
    copies: int = 0
    counts: bool = False  # whether figures not declared yet may stand on it
    with_closed: bool = False  # whether a report includes closed business

    def say(self, key: str, **values: object) -> str:
        return text(self.language, f"office.paper_{key}", **values)

    @property
    def question(self) -> str:
        if self.vote:
            return heading_of(self.meeting, self.vote, self.language)
        item = self.meeting.items.get(self.item or "")
        return item.title if item else DOTS * 3


def sheet(key: str, print_request: PrintRequest) -> Printout:
    maker = {
        "roll": _roll,
        "named": _roll_call_sheet,
        "ballots": _ballots,
        "minutes": _minutes,
        "sealing": _sealing,
        "results": _results,
        "series": _series,
        "programme": _programme,
    }.get(key)
    if maker is None:
        raise NotFound
    if key in VOTING_FORMS:
        return marked_form(maker(print_request), print_request)
    return filtered_report(maker, print_request)


def blank(key: str, print_request: PrintRequest) -> Printout:
    session = print_request.meeting.session
    local = localtime(print_request.now)
    return Printout(
        key=key,
        language=print_request.language,
        council=session.council,
        reference=session.name,
        dateline=print_request.say(
            "place",
            place=place_of(session.council) or DOTS,
            day=f"{local:%d}",
            month=f"{local:%m}",
            year=f"{local:%Y}",
        ),
        kind=print_request.say(f"{key}_title"),
        title="",
        blocks=(),
        signers=hand_signers(print_request.say("secretary"), print_request.say("chair")),
        signing_hint=print_request.say("sign_how"),
        footnote=print_request.say(
            "foot", at=format_timestamp(print_request.now), digest=print_request.digest[:8]
        ),
        mark=paper_mark(print_request.meeting, print_request.language),
        made_at=print_request.now,
    )


def _roll(print_request: PrintRequest) -> Printout:
    meeting = print_request.meeting
    roll = meeting.attendance.get(print_request.sitting or "", {})
    sitting = meeting.sittings.get(print_request.sitting or "")
    rows = tuple(
        (
            str(number),
            person.name,
            group_of(meeting, person),
            *_attends(print_request, roll.get(person.id)),
            "",
        )
        for number, person in enumerate(_delegates(meeting), 1)
    )
    for person in _former_delegates(meeting):
        if person.id in roll:
            came, absent, _ = _attends(print_request, roll[person.id])
            note = print_request.say("mandate_ended")
            rows += (("", person.name, group_of(meeting, person), came, absent, note, ""),)
    total = total_delegates(meeting)
    present = len(present_delegates(meeting, print_request.sitting)) if sitting else 0
    figures = print_request.say(
        "roll_figures", total=total, present=present, needed=quorum_of(meeting, total)
    )
    heads = _heads(print_request, "order", "name", "group", "present", "absent", "note", "sign")
    blocks = (Paragraph(figures), Table(heads, rows, (12, 46, 34, 15, 15, 28, 25)))
    return replace(
        blank("roll", print_request), title=sitting.title if sitting else "", blocks=blocks
    )


def _attends(print_request: PrintRequest, attendance: Attendance | None) -> tuple[str, str, str]:
    if attendance is None:
        return EMPTY, EMPTY, ""
    if attendance.kind in ABSENT:
        return EMPTY, TICKED, attendance.reason or print_request.say(f"attends_{attendance.kind}")
    plain = attendance.kind is AttendanceKind.PRESENT
    note = "" if plain else print_request.say(f"attends_{attendance.kind}")
    return (TICKED if attendance.kind in HERE else EMPTY), EMPTY, note


def _roll_call_sheet(print_request: PrintRequest) -> Printout:
    meeting = print_request.meeting
    roll = (
        set(print_request.vote.frozen.roll)
        if print_request.vote and print_request.vote.frozen
        else None
    )
    entitled = (
        roll or set(present_delegates(meeting)) or {person.id for person in _delegates(meeting)}
    )
    voters = [person for person in _delegates(meeting) if person.id in entitled]
    rows = tuple(
        (str(number), person.name, group_of(meeting, person), EMPTY, EMPTY, EMPTY, "")
        for number, person in enumerate(voters, 1)
    )
    choices = tuple(text(print_request.language, f"words.{choice}") for choice in Choice)
    grid = Table(
        (
            *_heads(print_request, "order", "name", "group"),
            *choices,
            print_request.say("head_sign"),
        ),
        rows,
        (12, 46, 31, 20, 21, 21, 24),
    )
    totals = fact_paragraphs((choice, DOTS) for choice in choices)
    return replace(
        blank("named", print_request),
        title=print_request.question,
        blocks=(Paragraph(print_request.say("named_how", count=len(rows))), grid, *totals),
        signers=hand_signers(print_request.say("counter"), print_request.say("secretary")),
    )


def _ballots(print_request: PrintRequest) -> Printout:
    default = len(present_delegates(print_request.meeting)) or total_delegates(
        print_request.meeting
    )
    copies = print_request.copies or default
    if not 0 < copies <= MOST_COPIES:
        raise UserError("office.number_wrong", least=1, most=MOST_COPIES)
    if print_request.vote and print_request.vote.sheet:
        if len(print_request.vote.sheet.lines) > MOST_LINES:
            copies = 1  # one for everybody would take minutes to typeset; the printer copies it
        return replace(
            blank("ballots", print_request),
            kind=title_of(print_request.vote.sheet, print_request.language),
            ballots=ballots_of(
                print_request.vote.sheet, print_request.question, copies, print_request.language
            ),
        )
    ballots = Ballots(
        copies,
        print_request.question,
        tuple(text(print_request.language, f"words.{choice}") for choice in Choice),
        print_request.say("ballot_how"),
        print_request.say("stamp"),
    )
    return replace(blank("ballots", print_request), ballots=ballots)


def _minutes(print_request: PrintRequest) -> Printout:
    printout = replace(blank("minutes", print_request), title=print_request.question)
    if print_request.vote and print_request.vote.sheet:
        record = CountingRecord(
            print_request.meeting,
            print_request.vote,
            print_request.language,
            counts=print_request.counts,
        )
        return replace(printout, blocks=record.blocks(), signers=record.signers())
    *counted, closing = minutes_of(
        print_request.meeting,
        print_request.vote,
        print_request.language,
        counts=print_request.counts,
    )
    parts = (
        Annex(print_request.meeting, print_request.language).parts_of(print_request.vote)
        if print_request.vote
        else ()
    )
    keys = ("members", "secretary", "head_sign")
    signers = hand_signers(*(text(print_request.language, f"office.minutes_{key}") for key in keys))
    return replace(printout, blocks=(*counted, *parts, closing), signers=signers)


def _sealing(print_request: PrintRequest) -> Printout:
    blocks, signer = sealing_record(
        print_request.meeting,
        print_request.vote,
        print_request.question,
        print_request.language,
        counts=print_request.counts,
    )
    printout = blank("sealing", print_request)
    return replace(printout, title=print_request.question, blocks=blocks, signers=(signer,))


def _results(print_request: PrintRequest) -> Printout:
    blocks = Results(print_request.meeting, print_request.language).blocks()
    return _annex(blank("results", print_request), blocks, "office.annex_no_results")


def _series(print_request: PrintRequest) -> Printout:
    blocks = Annex(print_request.meeting, print_request.language).series()
    return _annex(blank("series", print_request), blocks, "office.annex_no_series")


def _programme(print_request: PrintRequest) -> Printout:
    printout = replace(blank("programme", print_request), title=print_request.meeting.session.name)
    return _annex(
        printout,
        Annex(print_request.meeting, print_request.language).programme(),
        "words.version_none",
    )


def _annex(printout: Printout, blocks: tuple[Block, ...], empty_key: str) -> Printout:
    """Fill in an annex. An empty one says so, and is not signed."""
    if blocks:
        return replace(printout, blocks=blocks)
    return replace(printout, blocks=(Paragraph(text(printout.language, empty_key)),), signers=())


def _delegates(meeting: Meeting) -> list[Person]:
    people = (person for person in told_apart(meeting).values() if person.mandate)
    return sorted(people, key=lambda person: sort_key(person.name))


def _former_delegates(meeting: Meeting) -> list[Person]:
    return [person for person in told_apart(meeting).values() if person.id in meeting.leavers]


def _heads(print_request: PrintRequest, *names: str) -> tuple[str, ...]:
    return tuple(print_request.say(f"head_{name}") for name in names)
