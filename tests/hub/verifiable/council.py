"""A council of 85 that holds verifiable votes in a real database, with simulated devices."""

import secrets
from collections import defaultdict
from itertools import cycle

import msgspec

from db.box import SecretBox
from db.box_count import finalize_boxes
from db.box_keys import BoxName, KeyFolder
from db.verifiable_tables import ballots_in, envelopes_for
from hub.batch import EMPTY_CHECKPOINT, PendingCommand
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.kinds import Choice, Form
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.verifiable.decryption import TurnKey
from hub.meeting.verifiable.key_ceremony import BeginSealing
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.verifiable.record import record_of, sums_of
from hub.writer import JournalWriter
from nghitruong.demo.box.member import Member
from nghitruong.demo.box.voter import Voter
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan

MEMBERS = DELEGATES[10:13]
PRESENT = DELEGATES[:80]
TITLE = "Nghị quyết về miễn nhiệm Ủy viên Ủy ban nhân dân tỉnh"
QUESTION = PrepareVote(title=TITLE, about=A_MOTION, form=Form.SECRET, verifiable=True, seconds=900)
CHOICES = ("for",) * 6 + ("against", "abstain")


class Council:
    """Begins in an open sitting with a committee. It writes as a hub does, into a hub's database.

    Each step returns the council: `Council(hub).sealed().enrolled().opened().cast().closed()`.
    """

    def __init__(self, hub, members=MEMBERS, present=PRESENT, planned=None, **settings) -> None:
        allowed = Settings(**{"secret_electronic": True, "secret_verifiable": True, **settings})
        self.hub, self.present, self.vote_id = hub, present, ""
        self.voters, self.members = defaultdict(Voter), {}
        self.number = hub.prepare(msgspec.structs.replace(planned or plan(), settings=allowed))
        self._box = SecretBox(KeyFolder(hub.data / "keys"))
        self._scribe = JournalWriter(self.number, hub.engine, self._box.store, lambda *_: None)
        self._standing = EMPTY_CHECKPOINT
        self.ask(CHAIR, OpenSitting(sitting="B1"))
        self.ask_all((who, CheckIn(sitting="B1")) for who in present)
        if members:
            self.chosen(members)

    @property
    def meeting(self):
        return self._standing.meeting

    @property
    def vote(self):
        return self.meeting.votes[self.vote_id]

    @property
    def part(self):
        return part_json("box", ViewContext(self.meeting, "hall", ViewerKind.FLOOR))

    @property
    def ballots(self):
        with self.hub.engine.connect() as connection:
            return ballots_in(connection, BoxName(self.number, self.vote_id))

    @property
    def record(self):
        return msgspec.json.encode(record_of(self.vote, self.ballots))

    def ask(self, who, command, **how):
        return self.ask_all([(who, command)], **how)

    def ask_all(self, asks, **how):
        """Ask in one transaction, and raise the first refusal."""
        now = self.hub.clock.now()
        batch = [
            PendingCommand(CommandContext(who, now, **how), secrets.token_hex(), it, None)
            for who, it in asks
        ]
        done = self._scribe.write(self._standing, batch)
        self._scribe.close()
        self._standing = done.checkpoint
        self.committed(done)
        for outcome in done.outcomes:
            if isinstance(outcome, UserError):
                raise outcome
        return self

    def committed(self, batch):
        """For a subclass that watches."""

    def refused(self, who, command, **how):
        """Return why a command is refused; it must have changed nothing."""
        before = self.meeting, self.ballots
        try:
            self.ask(who, command, **how)
        except UserError as refusal:
            assert (self.meeting, self.ballots) == before
            return refusal.reason
        return None

    def envelopes(self, member):
        with self.hub.engine.connect() as connection:
            return envelopes_for(connection, self.number, member)

    def chosen(self, members):
        self.opened(PrepareVote(title="Bầu Ban kiểm phiếu", seconds=900))
        agreed = CastBallot(vote=self.vote_id, choice=Choice.FOR)
        self.ask_all((who, agreed) for who in self.vote.frozen.roll).closed().declared()
        return self.ask(CLERK, ChooseCommittee(members=tuple(members), vote=self.vote_id))

    def begun(self):
        sealing = self.ask(CHAIR, BeginSealing()).part["sealing"]
        self.members = {who: Member(who, sealing) for who in sealing["order"]}
        return self

    def pledged(self):
        return self.ask_all((who, one.pledge()) for who, one in self.members.items())

    def dealt(self):
        sealing = self.part["sealing"]
        return self.ask_all((who, one.deal(sealing)) for who, one in self.members.items())

    def confirmed(self):
        sealing, members = self.part["sealing"], self.members.items()
        return self.ask_all((who, it.confirm(sealing, self.envelopes(who))) for who, it in members)

    def sealed(self):
        return self.begun().pledged().dealt().confirmed()

    def enrolled(self, people=None):
        return self.ask_all((who, self.voters[who].enrol()) for who in people or self.present)

    def prepared(self, question=QUESTION):
        self.vote_id = self.ask(CLERK, question).meeting.rooms["hall"].vote
        return self

    def opened(self, question=QUESTION):
        return self.prepared(question).ask(CHAIR, OpenVote(vote=self.vote_id))

    def drop(self, who, pressed="for"):
        return self.voters[who].drop(self.vote_id, self.vote.box.manifest, pressed)

    def cast(self, pressed=CHOICES, people=None):
        voting = zip(people or self.present, cycle(pressed))
        return self.ask_all((who, self.drop(who, choice)) for who, choice in voting)

    def closed(self):
        return self.ask(CHAIR, CloseVote(vote=self.vote_id))

    def turn(self, who):
        box = self.vote.box
        share = self.members[who].share(bytes.fromhex(box.election), sums_of(box))
        return TurnKey(vote=self.vote_id, share=share)

    def settled(self):
        told = finalize_boxes(self._box, self.hub.engine, self.number, self.meeting)
        return self.ask_all((HUB_ACTOR, command) for command in told)

    def counted(self, members=None):
        turning = members or list(self.members)[: self.vote.box.missing]
        return self.ask_all((who, self.turn(who)) for who in turning).settled().settled()

    def declared(self):
        return self.ask(CHAIR, DeclareResult(vote=self.vote_id))
