"""Finds the audio and video of one speech, for the player beside its transcript."""

from typing import NamedTuple

from hub.meeting.base import SECOND
from hub.meeting.media.clips import HALF_HEIGHT, waveform
from hub.web.requests import PageRequest
from office.decisions.record.recordings.context import SittingContext
from office.decisions.record.recordings.rules import film_of
from office.decisions.record.recordings.secrecy import open_shelf
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.queries import clip_name
from office.decisions.record.transcripts.search import path_of
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.storage import find_transcript
from office.decisions.record.transcripts.tables import Origin
from office.kit.demo_hooks import DemoSound, demo_hooks
from office.sessions.session.access import SessionContext


class Player(NamedTuple):
    sound: str
    seconds: float
    digest: str
    outline: str
    box: str
    film: str
    film_from: float
    unrecorded: int = 0  # seconds


def player_of(request: PageRequest, context: SessionContext, speech: Speech) -> Player | None:
    """Return what the player needs for a speech, or None if it has no clip that may be played."""
    if voice := demo_sound(request, speech):
        url = f"{path_of(speech.session)}/{speech.id}/sound"
        return Player(url, voice.seconds, voice.file.stem, outline="", box="", film="", film_from=0)
    shelf = open_shelf(request, context, speech.sitting)
    name = clip_name(speech.id)
    made = shelf.clip(name)
    if made is None or shelf.file(f"{name}.mp3") is None:
        return None
    path = SittingContext(context, context.meeting.sittings[speech.sitting], shelf).path
    film, second = _film(shelf, name)
    drawn = waveform(made.peaks), f"0 0 {len(made.peaks)} {2 * HALF_HEIGHT}"
    sound = f"{path}/{name}.mp3", made.length / SECOND, made.wish
    return Player(*sound, *drawn, film and f"{path}/{film}", second, made.unrecorded)


def demo_sound(request: PageRequest, speech: Speech) -> DemoSound | None:
    """Return the synthetic voice that reads a demonstration's speech, or None for any other."""
    transcript = find_transcript(request.db, speech.session, speech.id)
    return (
        demo_hooks().speech_sound(transcript.clip)
        if transcript and transcript.origin == Origin.MADE_UP
        else None
    )


def _film(shelf: RecordingFolder, name: str) -> tuple[str, float]:
    """Return the film that shows a clip, and from which of its seconds."""
    plan = shelf.plan()
    wanted = next((entry for entry in (plan.wanted if plan else ()) if entry.id == name), None)
    shown = film_of(shelf.progress(), wanted) if wanted else None
    return (shown[0].file, shown[1]) if shown else ("", 0.0)
