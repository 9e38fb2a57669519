"""What `test_sheets.py` shares with other tests."""

import hashlib

import pytest

from db import journal
from db.box_lines import INVALID, CountedLine, count_lines
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_ballots import DropSheet, RecordSheets
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import Excluded, judged
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from hub.meeting.votes.votes import sheet_of
from hub.record.boxes import Box
from hub.record.proof import verify_journal
from hub.record.replay import VerificationError
from tests.hub.meeting.personnel.ratings import office_holders
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import PRESENT, Recorded, written

SHEETS = ("hcl", "hhh", "llc", "---", *["hcc"] * 60)


class Rated(Recorded):
    """A record in which three persons were rated by sixty-four delegates."""

    def __init__(self, *, declared: bool = True, **settings: object) -> None:
        super().__init__(**settings)  # type: ignore[arg-type]
        self.opened()
        asked = PrepareRating(
            title="Lấy phiếu tín nhiệm",
            persons=office_holders(3),
            excluded=(Excluded(name="Lê Hà", posts="Ủy viên", reason="Chờ nghỉ hưu"),),
            form=Form.SECRET,
        )
        self.vote = self.ask(CLERK, asked)
        self.ask(CHAIR, OpenVote(vote=self.vote))
        for who, marks in zip(PRESENT, SHEETS, strict=False):
            self.ask(who, DropSheet(vote=self.vote, marks=marks))
        self.ask(CHAIR, CloseVote(vote=self.vote))
        self.ask(HUB_ACTOR, self.opened_box())
        if declared:
            self.ask(CHAIR, DeclareResult(vote=self.vote))

    def opened_box(self) -> RecordSheets:
        """Open the box as the hub does, with keys that are the same in every run."""
        sheet = sheet_of(self.meeting.votes[self.vote])
        lines = []
        for number, marks in enumerate(SHEETS):
            kept = judged(sheet, marks)
            apart = [(INVALID, None)] if kept is None else list(enumerate(kept))
            for line, mark in apart:
                key = hashlib.md5(f"{line}:{number}".encode()).digest()
                lines.append(CountedLine(line, key, mark or ""))
        found = tuple(sorted(lines))
        self.boxes[self.vote] = Box(lines=found)
        count = count_lines(sheet, found)
        return RecordSheets(
            vote=self.vote,
            valid=count.valid,
            invalid=count.invalid,
            lines=count.lines,
            proof=count.proof,
        )

    def misfit(self, rows: list[journal.Row] | None = None) -> str:
        with pytest.raises(VerificationError) as found:
            verify_journal(written(rows or self.rows), self.boxes)
        return found.value.what

    def changed(self, **box: object) -> str:
        """Return what is found wrong when the box is another."""
        self.boxes[self.vote] = self.boxes[self.vote]._replace(**box)  # type: ignore[arg-type]
        return self.misfit()
