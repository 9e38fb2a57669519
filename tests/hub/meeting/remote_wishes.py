"""Whom anybody at the door might let in, or send back before it."""

from collections.abc import Callable
from typing import Any

from hub.meeting.base import Command
from hub.meeting.media.admission import Admit, SendOut, is_afar
from hub.meeting.media.remote_floor import AutoPauseClock, ReleaseFloor
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import REMOTE
from hub.meeting.sitting.roll import party_of
from hub.meeting.speaking.floor_return import PostponeSpeech
from hub.meeting.state.meeting import Meeting


def from_afar(crowd: Any, meeting: Meeting, _chosen: dict[str, Any]) -> dict[str, Any]:
    """Return some who take part over the network by themselves, and some remote rooms."""
    alone = [
        who
        for who in meeting.people
        if is_afar(meeting, Party(person=who)) and party_of(meeting, who).person
    ]
    places = [room.id for room in meeting.rooms.values() if room.kind == REMOTE]
    chosen = crowd.chance.sample(alone, min(len(alone), 2))
    return {
        "people": tuple(chosen),
        "places": tuple(crowd.chance.sample(places, min(len(places), 1))),
    }


def speakers(meeting: Meeting) -> list[str]:
    """Return whoever has a floor."""
    return [room.speech.person for room in meeting.rooms.values() if room.speech]


def leaver(crowd: Any, meeting: Meeting, _chosen: dict[str, Any]) -> dict[str, Any]:
    """Return a speaker who has just left."""
    return {"person": crowd.chance.choice(speakers(meeting) or [""]), "since": meeting.at}


def successor(crowd: Any, meeting: Meeting, _chosen: dict[str, Any]) -> dict[str, Any]:
    """Return who is called in place of a postponed speaker, if anybody."""
    return {"call": crowd.chance.choice([None, *meeting.rooms["hall"].queue])}


FITTED: dict[type[Command], Callable[[Any, Meeting, dict[str, Any]], dict[str, Any]]] = {
    Admit: from_afar,
    SendOut: from_afar,
    ReleaseFloor: leaver,
    PostponeSpeech: successor,
    AutoPauseClock: lambda _crowd, meeting, _chosen: {"since": meeting.at},
}
