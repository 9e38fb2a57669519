"""What `test_drafting.py` shares with other tests."""

from pathlib import Path

from db.journal import Row
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from hub.record.proof import VerifiedSession
from hub.record.replay import replay
from office.decisions.record.account import Account, Part
from office.decisions.record.account_builder import AccountBuilder
from tests.hub.golden.journals import lines_of
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.records import Recorded

PRIVATE = "Kế hoạch phòng thủ"


def spoken(record: Recorded, person: str) -> str:
    speech = record.ask(CHAIR, GiveFloor(request=record.ask(person, AskToSpeak())))
    record.now += 112_000_000
    record.ask(CHAIR, EndSpeech(speech=speech))
    return speech


def discussing() -> Recorded:
    record = Recorded()
    record.opened()
    record.ask(CHAIR, StartItem(item="2"), OpenRegistration())
    return record


def golden_account(path: Path, part: Part) -> Account:
    """These journals keep no ballot boxes, so they are replayed but not recounted."""
    rows = [
        Row(*line[:5], line[5].encode(), bytes.fromhex(line[6]), bytes.fromhex(line[7]))
        for line in lines_of(path)
    ]
    teller = AccountBuilder()
    for step in replay(rows):
        teller.see(step)
    head = rows[-1].number, rows[-1].digest
    return teller.account(1, VerifiedSession(step.after, head, frozenset()), part, ())  # type: ignore[arg-type]
