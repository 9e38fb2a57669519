"""What there is to hear and see of one speech."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.base import SECOND
from hub.meeting.media.clips import HALF_HEIGHT, waveform
from office.record.transcripts.said import clip_name
from office.session.recordings.pages import Found
from office.session.recordings.rules import film_of
from office.session.recordings.secrecy import open_shelf

if TYPE_CHECKING:
    from hub.web.asking import Ask
    from office.record.transcripts.speeches import Speech
    from office.session.recordings.shelf import Shelf
    from office.session.visiting import Held


class Player(NamedTuple):
    sound: str
    seconds: float
    digest: str
    outline: str
    box: str
    film: str
    film_from: float


def player_of(ask: Ask, found: Held, speech: Speech) -> Player | None:
    shelf = open_shelf(ask, found, speech.sitting)
    name = clip_name(speech.id)
    made = shelf.clip(name)
    if made is None or shelf.file(f"{name}.mp3") is None:
        return None
    path = Found(found, found.meeting.sittings[speech.sitting], shelf).path
    film, second = _film(shelf, name)
    drawn = waveform(made.peaks), f"0 0 {len(made.peaks)} {2 * HALF_HEIGHT}"
    sound = f"{path}/{name}.mp3", made.length / SECOND, made.wish
    return Player(*sound, *drawn, film and f"{path}/{film}", second)


def _film(shelf: Shelf, name: str) -> tuple[str, float]:
    """Return the film that shows a clip, and from which of its seconds."""
    plan = shelf.plan()
    wanted = next((one for one in (plan.wanted if plan else ()) if one.id == name), None)
    shown = film_of(shelf.progress(), wanted) if wanted else None
    return (shown[0].file, shown[1]) if shown else ("", 0.0)
