"""The figures of a count, each under the name by which forms ask for it."""

from collections.abc import Mapping

from msgspec.structs import asdict

from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_counts import PAPERS
from hub.meeting.personnel.sheets import MARKS, InvalidScope, LineTally, SheetTally
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.votes import sheet_of

HANDS = ("in_favour", "against", "abstain")
FIELDS = {Form.HANDS: HANDS, Form.PAPER: ("issued", "returned", "invalid", *HANDS)}


def names_of(vote: Vote) -> tuple[str, ...]:
    """Return which figures make a whole count of a vote."""
    sheet = vote.sheet
    if sheet is None:
        return FIELDS[vote.form]
    apart = ("line_invalid",) if sheet.invalid_scope is InvalidScope.LINE else ()
    columns = (*MARKS[sheet.kind], *apart)
    return (*PAPERS, *(f"{what}-{row}" for row in range(len(sheet.lines)) for what in columns))


def optional_figures(vote: Vote) -> dict[str, int]:
    """Return the figures that may be left out: most lines have no invalid mark."""
    return {name: 0 for name in names_of(vote) if name.startswith("line_invalid-")}


def sheet_tally(vote: Vote, figures: Mapping[str, int]) -> SheetTally:
    """Return the count of sheets that these figures make."""
    sheet = sheet_of(vote)
    lines = tuple(
        LineTally(
            counts={mark: figures[f"{mark}-{row}"] for mark in MARKS[sheet.kind]},
            invalid=figures.get(f"line_invalid-{row}", 0),
        )
        for row in range(len(sheet.lines))
    )
    return SheetTally(lines=lines, **{name: figures[name] for name in PAPERS})


def entries_of(vote: Vote) -> dict[str, dict[str, int]]:
    """Return the figures that each person has entered blind."""
    if vote.sheet is None:
        return {who: asdict(counted) for who, counted in vote.paper_entries.items()}
    return {who: _of_sheets(vote, tally) for who, tally in vote.sheet_entries.items()}


def _of_sheets(vote: Vote, tally: SheetTally) -> dict[str, int]:
    figures = {name: getattr(tally, name) for name in PAPERS}
    for row, line in enumerate(tally.lines):
        figures |= {f"{mark}-{row}": count for mark, count in line.counts.items()}
        figures[f"line_invalid-{row}"] = line.invalid
    return {name: figures[name] for name in names_of(vote)}


def differing(vote: Vote) -> tuple[str, ...]:
    """Return the figures in which two entries differ."""
    entries = entries_of(vote).values()
    return tuple(name for name in names_of(vote) if len({entry[name] for entry in entries}) > 1)
