"""What `test_lost_votes.py` shares with other tests."""

import sqlite3
from contextlib import closing

from sqlalchemy import func, select

from db.box_loss import BOX_TABLES
from db.engine import LIVE_FILE
from hub.journal_tail import (
    JournalTail,
    tail_file,
)
from hub.meeting.kinds import Choice, Form
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_start import PrepareVote
from hub.processor import MeetingProcessor
from hub.record.folder import RecordLocation, verify_session
from office.decisions.record.account import Part
from office.decisions.record.account_builder import AccountBuilder
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.wording import Wording
from tests.hub.verifiable.council import PRESENT, Council

EARLY, LATE = PRESENT[:10], PRESENT[10:50]


class Sitting(Council):
    """A council whose database can be copied and brought back."""

    def restart(self):
        """Load the session as a starting hub does."""
        tail = JournalTail(tail_file(self.hub.data, self.number))
        processor = MeetingProcessor(self.number, self.hub.engine, self.hub.clock, None, tail=tail)
        processor.load()
        processor.close()
        self._standing = processor._checkpoint
        return self.settled()

    def copy(self):
        self._transfer(LIVE_FILE, "copy")
        return self.restart()

    def go_back(self):
        self.restart()._transfer("copy", LIVE_FILE)
        return self

    def _transfer(self, *names):
        source, target = (sqlite3.connect(self.hub.data / name) for name in names)
        with closing(source), closing(target):
            source.backup(target)

    def begin(self, form=Form.NAMED):
        return self.opened(PrepareVote(title="Ngân sách", form=form, seconds=900))

    def vote_for(self, people):
        command = CastBallot if self.vote.form is Form.NAMED else DropSecretBallot
        return self.ask_all((who, command(vote=self.vote_id, choice=Choice.FOR)) for who in people)

    def verified(self, see=lambda _: None):
        place = RecordLocation(self.hub.engine, self.hub.data / "keys")
        return verify_session(place, self.number, see, thorough=True)

    def account(self):
        teller = AccountBuilder()
        return teller.account(self.number, self.verified(teller.see), Part.WHOLE, ())

    def minutes(self):
        return " ".join(line.text for line in draft(self.account(), Wording("en")))

    def stored_ballots(self):
        with self.hub.engine.connect() as connection:
            counts = (select(func.count()).select_from(table) for table in BOX_TABLES)
            return sum(connection.scalar(count) for count in counts)
