"""The verdict on a voice from afar, second by second, and what it does to floor and clock."""

from typing import Any, Self

import pytest
from msgspec.structs import replace

from hub.app.audibility import (
    Evidence,
    Source,
    Voice,
    assess_voices,
    clock_command,
    floor_releases,
    needs_sound,
)
from hub.meeting.base import HUB_ACTOR, SECOND, Command
from hub.meeting.media.admission import Admit, SendOut
from hub.meeting.sitting.attendance import CheckIn, LeaveEarly
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.clocks import ResumeClock, spoken
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.speaking.microphones import CutMicrophone
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.sound_frames import Capture, MicrophoneState, MuteDisplay
from tests.hub.meeting.discussions import ORDER, room, speech
from tests.hub.meeting.media.gates_helpers import without_operator
from tests.hub.meeting.sentences import CHAIR, DELEGATES, START, Sitting85

WHO, PARTY = "A82", "person/A82"
ONE, NONE = frozenset({PARTY}), frozenset[str]()
MUTE = (MuteDisplay("Hành lang", "blocked"),)


class Called(Sitting85):
    """A delegate at home has just been called, and a hub looks once a second."""

    def __init__(self, *, let_in: bool = True) -> None:
        super().__init__(without_operator())
        self.given((CHAIR, OpenSitting(sitting="B1")), (WHO, CheckIn(sitting="B1")))
        if let_in:
            self.given((CHAIR, Admit(people=(WHO,))))
        self.given((CHAIR, GiveFloorTo(person=WHO)))
        self.voices: dict[str, Voice] = {}
        self.evidence = Evidence(
            now=START,
            started=0,
            sources={},
            loudspeaker="plays",
            open=ONE,
            connected=ONE,
            stalled=NONE,
            loud=NONE,
            sounding=NONE,
        )

    def says(self, microphone: MicrophoneState, **more: bool) -> Self:
        source = Source(party=PARTY, capture=Capture(microphone), at=self.now, **more)
        self.evidence = replace(self.evidence, sources={PARTY: source})
        return self

    def lasts(self, seconds: int, **changes: Any) -> Self:
        for _ in range(seconds):
            self.evidence = replace(self.evidence, now=self.now, **changes)
            self.voices = assess_voices(self.meeting, self.evidence, self.voices)
            clock = clock_command(self.meeting, self.evidence, self.voices)
            if command := next(iter(floor_releases(self.meeting, self.voices)), clock):
                self.ask(HUB_ACTOR, command)
            self.after(1)
        return self

    def restart(self) -> Self:
        self.voices, self.evidence = {}, replace(self.evidence, started=self.now)
        return self

    @property
    def stands(self) -> tuple[str | None, int]:
        """The verdict, and the seconds counted."""
        return self.voices[WHO].state, spoken(speech(self), self.now) // SECOND


def heard() -> Called:
    return (
        Called().says("open").lasts(20, loud=ONE, sounding=ONE).lasts(1, loud=NONE, sounding=NONE)
    )


def test_the_clock_starts_with_the_microphone_and_heard_is_only_what_was_played() -> None:
    play = Called().after(1).says("closed").lasts(9)
    assert play.stands == ("called", 0)
    assert play.says("open").lasts(2, loud=ONE).stands == ("starting", 2)
    assert play.lasts(1, sounding=ONE).stands == ("heard", 3)


def test_a_pause_is_no_fault_and_a_long_one_no_proof() -> None:
    assert heard().lasts(6).stands == ("heard", 27)
    assert heard().lasts(30).stands == ("starting", 51)


def test_silence_is_given_back_and_muting_is_not() -> None:
    play = heard().lasts(3).says("silent").lasts(1)
    assert play.stands == ("microphone", 21)
    assert play.says("muted").lasts(9).stands == ("muted", 30)
    assert play.says("open").lasts(1).stands == ("starting", 31)


@pytest.mark.parametrize(
    ("fault", "then"),
    [
        ({"connected": NONE}, ("line", 21)),
        ({"stalled": ONE}, ("line", 18)),
        ({"loudspeaker": "blocked"}, ("loudspeaker", 21)),
        ({"loudspeaker": "no_display"}, ("loudspeaker", 21)),
        ({"loud": ONE}, ("loudspeaker", 20)),
        ({"loudspeaker": "unknown", "loud": ONE}, ("starting", 51)),
        ({"mute": MUTE, "loud": ONE, "sounding": ONE}, ("starting", 51)),
        ({"mute": MUTE, "loud": ONE}, ("loudspeaker", 21)),
    ],
)
def test_the_broken_link_is_named(fault: dict[str, Any], then: tuple[str, int]) -> None:
    assert heard().lasts(30, **fault).stands == then


def test_a_reload_or_a_restart_leaves_no_trace() -> None:
    play = heard()
    before = play.meeting
    play.says("open", attached=False, closed=True).lasts(4, connected=NONE)
    play.says("open").lasts(1, connected=ONE)
    play.restart().lasts(12, loudspeaker="no_display").lasts(9, loudspeaker="plays")
    assert play.meeting is before


def test_a_lost_network_never_costs_the_floor() -> None:
    assert heard().says("muted", attached=False).lasts(300, connected=NONE).stands == ("line", 21)


def test_another_system_or_an_old_client_is_left_alone() -> None:
    never_in = Called(let_in=False)
    assert never_in.lasts(60, connected=NONE, loudspeaker="no_display").stands == (None, 60)
    assert Called().lasts(60, stalled=ONE).stands == ("line", 60)


def test_whoever_is_called_before_joining_is_unheard_and_loses_no_time() -> None:
    play = Called().lasts(40, connected=NONE)
    assert play.stands == ("line", 0)
    assert play.lasts(5, connected=ONE).stands == ("starting", 5)
    assert Called().lasts(40, connected=NONE, complete=False).stands == ("line", 40)


def test_a_speaker_who_is_not_back_after_a_restart_is_unheard() -> None:
    assert heard().restart().lasts(40, sources={}, connected=NONE).stands == ("line", 21)


def test_a_cut_speaker_is_not_said_to_be_heard() -> None:
    assert heard().given((CHAIR, CutMicrophone(person=WHO))).lasts(1).stands == (None, 22)


def test_the_desks_resume_outlasts_the_fault_and_the_hub_but_not_the_next_fault() -> None:
    play = Called().says("silent").lasts(5)
    play.given((CHAIR, ResumeClock(speech=speech(play).id)))
    assert play.lasts(10).restart().lasts(30).stands == ("microphone", 40)
    assert play.says("open").lasts(13).says("silent").lasts(9).stands == ("microphone", 50)


def test_a_closed_tab_has_left_after_the_grace_of_a_reload() -> None:
    play = heard().says("open", attached=False, closed=True).lasts(15, connected=NONE)
    assert play.stands == ("line", 21)
    assert room(play.lasts(2)).speech is None
    assert (play.voices[WHO].state, play.voices[WHO].since) == ("left", START + 21 * SECOND)
    assert play.lasts(60).voices == {}


@pytest.mark.parametrize(
    "act", [(WHO, LeaveEarly(sitting="B1")), (CHAIR, SendOut(people=(WHO,), reason="Nhầm"))]
)
def test_gone_by_the_record_ends_the_speech(act: tuple[str, Command]) -> None:
    assert room(heard().given(act).lasts(1)).speech is None


def test_who_left_during_a_point_of_order_does_not_get_the_floor_back() -> None:
    play = heard().given((CHAIR, GiveFloorTo(person="A9", kind=ORDER))).says("left").lasts(5)
    assert room(play.given((CHAIR, EndSpeech(speech=speech(play).id))).lasts(1)).speech is None


def test_the_call_of_somebody_gone_stands_and_counts_once_they_are_in_the_hall() -> None:
    play = Called().says("left").lasts(30)
    assert play.stands == ("left", 0)
    assert speech(play.given((CHAIR, AttendFromHome(person=WHO, home=False))).lasts(1)).ends_at


def test_the_clock_pauses_for_a_vote() -> None:
    play = heard().given(*((who, CheckIn(sitting="B1")) for who in DELEGATES[:60]))
    play.given((CHAIR, PrepareVote(title="Nghị quyết")))
    play.given((CHAIR, OpenVote(vote=str(play.meeting.number))))
    assert play.lasts(5).stands == ("heard", 21)


def test_no_display_is_missed_where_nobody_joins_by_this_system() -> None:
    play = Called().lasts(1, loudspeaker="no_display")
    assert needs_sound(play.meeting, play.evidence)
    assert not needs_sound(play.meeting, play.lasts(1, connected=NONE).evidence)
    assert needs_sound(play.meeting, play.lasts(1, loudspeaker="blocked").evidence)
