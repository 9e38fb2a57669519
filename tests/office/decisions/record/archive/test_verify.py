"""verify.py agrees with the hub on every form of vote, and names the event that does not fit."""

import itertools
import json
from collections import Counter
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path

import pytest
from msgspec import to_builtins

from db.box_lines import CountedLine, count_lines
from db.journal import Row
from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_results import outcomes
from hub.meeting.personnel.sheets import (
    LineTally,
    Sheet,
    SheetKind,
    SheetLine,
    SheetMark,
    SheetPart,
    SheetTally,
)
from hub.meeting.rules.thresholds import CONSEQUENCES, MAJORITY_OF_TOTAL
from hub.meeting.state.vote_state import Frozen, Vote
from hub.record.boxes import Box
from hub.record.replay import replay
from office.decisions.record.account import Part
from office.decisions.record.archive import verify
from office.decisions.record.archive.record import JournalWithBoxes, read_record, write_record
from office.decisions.record.archive.sealed_events import withheld_in
from tests.hub.golden.journals import FOLDER, lines_of
from tests.hub.record import hands_afar_helpers as afar
from tests.hub.record.records import Recorded, everything, saying, written
from tests.hub.record.sheets_helpers import Rated
from tests.office.decisions.record.drafting_helpers import golden_account

GOLDEN = sorted(one for one in FOLDER.glob("*.jsonl") if ".seen" not in one.name)
RECORDS = {"all": everything(), "rated": Rated(), "afar": afar.recorded()}


def put(folder: Path, record: Recorded, rows: list[Row] | None = None) -> Path:
    write_record(folder, JournalWithBoxes(rows or record.rows, record.boxes, record.meeting))
    return folder


def misfit(folder: Path, *heads: str) -> str:
    with pytest.raises(verify.Misfit) as found:
        verify.read_journal(folder, list(heads))
    return str(found.value)


def first(rows: list[Row], name: str) -> Row:
    return next(row for row in rows if row.name == name)


def box_for(vote: Vote) -> tuple[Box, str]:
    """Golden journals keep no boxes, and made-up proofs: return a box that fits the count."""
    if vote.sheet and vote.sheet_tally:
        marks = [(-1, "")] * vote.sheet_tally.invalid
        for n, line in enumerate(vote.sheet_tally.lines):
            marks += [(n, one) for one in Counter({**line.counts, "": line.invalid}).elements()]
        lines = tuple(CountedLine(n, k.to_bytes(16), str(one)) for k, (n, one) in enumerate(marks))
        return Box(lines=lines), count_lines(vote.sheet, lines).proof
    tally = vote.tally
    choices = ["for"] * tally.in_favour + ["against"] * tally.against + ["abstain"] * tally.abstain
    papers = b"".join(bytes(16) + one.encode().ljust(16, b"\0") for one in choices)
    return Box(tuple((bytes(16), one) for one in choices)), sha256(b"box:" + papers).hexdigest()


@pytest.mark.parametrize("path", GOLDEN, ids=lambda path: path.stem)
def test_every_golden_journal_is_recounted(path: Path, tmp_path: Path) -> None:
    rows = [Row(*one[:5], one[5].encode(), *map(bytes.fromhex, one[6:])) for one in lines_of(path)]
    *_, last = replay(rows)
    boxes, proofs = {}, {}
    for vote in (one for one in last.after.votes.values() if one.proof):
        boxes[vote.id], proofs[vote.id] = box_for(vote)
    if boxes:
        counted = (row for row in rows if row.name in ("VoteCounted", "SheetsCounted"))
        true = {row: saying(row, proof=proofs[json.loads(row.body)["vote"]]) for row in counted}
        rows = written(true.get(row, row) for row in rows)
    write_record(tmp_path, JournalWithBoxes(rows, boxes, last.after))
    found = verify.read_journal(tmp_path, [rows[-1].digest.hex()])
    assert {name: one.stage == "declared" for name, one in found.votes.items()} == {
        name: one.stage == "declared" for name, one in last.after.votes.items()
    }
    account = golden_account(path, Part.OPEN)
    withheld = withheld_in(account, last.after, rows)
    write_record(tmp_path, JournalWithBoxes(rows, boxes, last.after, withheld))
    ordinary = verify.read_journal(tmp_path, [rows[-1].digest.hex()]).votes
    named = {name for name, one in account.votes.items() if one.result and one.choices}
    assert all(ordinary[name].recounted for name in named)
    assert all(one.recounted == found.votes[name].recounted for name, one in ordinary.items())


@pytest.mark.parametrize("name", RECORDS)
def test_what_is_written_is_read_back(name: str, tmp_path: Path) -> None:
    record = RECORDS[name]
    assert verify.read_journal(put(tmp_path, record), []).read.total() == len(record.rows)
    rows, boxes = read_record(tmp_path)
    assert (rows, {vote: box for vote, box in boxes.items() if box != Box()}) == (
        record.rows,
        record.boxes,
    )


@pytest.mark.parametrize(
    ("record", "event", "fields", "caught_at"),
    [
        ("all", "CorrectionEntered", {"choice": "for"}, "ResultDeclared"),
        ("all", "CorrectionEntered", {"choice": "against"}, "ResultDeclared"),
        ("all", "CorrectionEntered", {"person": "A80"}, "CorrectionConfirmed"),
        ("all", "BallotCast", {"person": "A9"}, "BallotCast"),
        ("all", "VoteOpened", {"needed": 30}, "VoteOpened"),
        ("all", "VoteOpened", {"base": 70, "needed": 36}, "VoteOpened"),
        ("all", "ResultDeclared", {"passed": False}, "ResultDeclared"),
        ("all", "ResultDeclared", {"in_favour": 58}, "ResultDeclared"),
        ("all", "VoteCounted", {"against": 11, "abstain": 7}, "VoteCounted"),
        ("all", "VoteClosed", {"vote": "none"}, "VoteClosed"),
        ("afar", "BallotCast", {"choice": "against"}, "ResultDeclared"),
        ("afar", "CountEntered", {"hall": {"in_favour": 59, "against": 9}}, "ResultDeclared"),
        ("afar", "CountEntered", {"hall": {"in_favour": 80}}, "CountConfirmed"),
        ("rated", "SheetsCounted", {"invalid": 0}, "SheetsCounted"),
        ("rated", "SheetDeclared", {"outcomes": ["dismissal", "none", "none"]}, "SheetDeclared"),
    ],
)
def test_a_fresh_chain_hides_no_change(
    tmp_path: Path, record: str, event: str, fields: dict[str, object], caught_at: str
) -> None:
    rows = RECORDS[record].rows
    changed = first(rows, event)
    rows[changed.number - 1] = saying(changed, **fields)
    said = misfit(put(tmp_path, RECORDS[record], written(rows)))
    assert f"event {first(rows, caught_at).number}: " in said


@pytest.mark.parametrize(("record", "part"), [("all", "box"), ("rated", "lines")])
def test_a_changed_box_is_named_by_its_count(tmp_path: Path, record: str, part: str) -> None:
    file = put(tmp_path, RECORDS[record]) / "counts.json"
    counts = json.loads(file.read_bytes())
    (box,) = (one[part] for one in counts["votes"].values() if one[part])
    box[1][-1], box[-1][-1] = box[-1][-1], box[1][-1]  # the sums may stay, the proof does not
    file.write_text(json.dumps(counts))
    counted = next(row for row in RECORDS[record].rows if row.name.endswith("Counted"))
    assert misfit(tmp_path).endswith(f"event {counted.number}: {verify.BOX}")


@pytest.mark.parametrize(
    "harm",
    [
        lambda line: line.replace(b"A4", b"A5"),
        lambda line: line.replace(b"for", b"against"),
        lambda line: line[:40] + b"\n",
        lambda line: b"",
    ],
)
def test_a_changed_line_is_named(tmp_path: Path, harm: Callable[[bytes], bytes]) -> None:
    file = put(tmp_path, RECORDS["all"]) / "journal.jsonl"
    lines = file.read_bytes().splitlines(True)
    number = first(RECORDS["all"].rows, "BallotCast").number + 3
    lines[number - 1] = harm(lines[number - 1])
    file.write_bytes(b"".join(lines))
    assert f"event {number}: " in misfit(tmp_path)


def test_a_cut_or_rewritten_journal_fails_against_the_minutes(tmp_path: Path) -> None:
    record = RECORDS["all"]
    head = record.rows[-1].digest.hex()
    for rows in (record.rows[:-1], written(record.rows)):
        verify.read_journal(put(tmp_path, record, rows), [])
        assert misfit(tmp_path, head).endswith(f"event {len(rows) + 1}: {verify.HEAD}")


def sheets() -> list[tuple[Sheet, tuple[dict[SheetMark, int], ...]]]:
    """Return elections with every kind of tie, and confidence at each of its limits."""
    found = []
    ages = (("1960", "1970", "1980"), ("1970", "1960", "1960"), ("", "1970", "1960"))
    for seats, tie, born in itertools.product((1, 2), ("older", "revote"), ages):
        lines = tuple(SheetLine(name="An", part="p", born=one) for one in born)
        parts = (SheetPart(id="p", name="Ủy viên", seats=seats),)
        sheet = Sheet(kind=SheetKind.ELECTION, lines=lines, parts=parts, tie=tie)
        every = itertools.product((42, 43, 50), repeat=3)
        found += [(sheet, tuple({SheetMark.CHOSEN: one} for one in votes)) for votes in every]
    for kind, mark in (("confidence_rating", "low"), ("confidence_vote", "no_confidence")):
        counts = tuple({SheetMark(mark): one} for one in (42, 43, 56, 57))
        found.append((Sheet(kind=SheetKind(kind), lines=(SheetLine(name="An"),) * 4), counts))
    return found


def test_sheets_end_as_the_hub_says() -> None:
    frozen, seen = Frozen(total=85, roll={}, quorum=57, base=85, needed=43), set()
    for sheet, counts in sheets():
        lines = tuple(LineTally(counts=one) for one in counts)
        tally = SheetTally(issued=85, returned=85, valid=85, invalid=0, lines=lines)
        asked = {"form": Form.PAPER, "rule": MAJORITY_OF_TOTAL, "sheet": sheet}
        asked["limits"] = CONSEQUENCES[:2]
        unread = {"id": "1", "room": "", "item": None, "title": "", "seconds": 0}
        ends = list(outcomes(Vote(**unread, **asked, frozen=frozen, sheet_tally=tally)))
        ours = verify.Vote(to_builtins(asked), {"marks": list(counts)})
        ours.total, ours.base, ours.stage, ours.tally = 85, 85, "closed", to_builtins(tally)
        ours.SheetDeclared({"outcomes": ends, "base": 85, "needed": 43})
        seen.update(ends)
    assert len(seen) == 8
