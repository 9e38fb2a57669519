"""What `test_call.py` shares with other tests."""

from msgspec.structs import replace

from hub.meeting.base import HUB_ACTOR
from hub.meeting.media.call import (
    AnswerGuest,
    AskToJoin,
    JoinCall,
)
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.state.host_state import Host
from tests.hub.meeting.sentences import CHAIR, Sitting85, plan

GUEST = "guest-1"
MEMBER = "A10"
ADMIT = AnswerGuest(guest=GUEST, admit=True)
OPENING = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, JoinCall()),
    (MEMBER, JoinCall()),
    (HUB_ACTOR, AskToJoin(guest=GUEST, name=" Lê\u202e \n Hà ")),
)


def online(**settings: bool) -> Plan:
    host = Host(online=True, instant=True, organizer=CHAIR)
    return plan(host=host, settings=replace(Settings(record_sittings=False), **settings))


def call(**settings: bool) -> Sitting85:
    return Sitting85(online(**settings)).given(*OPENING)
