"""What was said in a session, for its minutes and its archive. Only open speeches have a text.

A speech is open if it was not made behind closed doors or on a secret item.
"""

from pathlib import Path
from typing import Any

from msgspec import Struct, convert
from sqlalchemy import Column, Connection, Select, select

from hub.meeting.media.clips import Subject
from hub.settings import Settings
from office.decisions.record.drafting.wording import SpeechText
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.tables import passages, transcripts


class Word(Struct, frozen=True, omit_defaults=True):
    """A word with its punctuation, timed in seconds from the start of its clip."""

    text: str
    start: float
    end: float
    unsure: bool = False
    by_hand: bool = False


def speech_texts(connection: Connection, session: int) -> dict[str, SpeechText]:
    texts: dict[tuple[str, bool], list[str]] = {}
    for speech, confirmed_by, text in connection.execute(_in_order(session, passages.c.text)):
        texts.setdefault((speech, confirmed_by is not None), []).append(text)
    return {speech: SpeechText(" ".join(parts), sure) for (speech, sure), parts in texts.items()}


def words_in(connection: Connection, session: int) -> dict[str, list[Word]]:
    result: dict[str, list[Word]] = {}
    for speech, _, words in connection.execute(_in_order(session, passages.c.words)):
        result.setdefault(speech, []).extend(convert(words, list[Word]))
    return result


def clip_of(settings: Settings, session: int, sitting: str, speech: str) -> Path | None:
    """Return a speech's sound as MP3, if it is on this machine."""
    return RecordingFolder.of(settings, session, sitting).file(f"{clip_name(speech)}.mp3")


def clip_name(speech: str) -> str:
    return f"{Subject.SPEECH}-{speech}"


def _in_order(session: int, column: Column[Any]) -> Select[Any, Any, Any]:
    """Select speech, confirmer and one column of each passage of a session, in spoken order."""
    wanted = select(transcripts.c.speech, transcripts.c.confirmed_by, column)
    joined = wanted.join_from(transcripts, passages).where(transcripts.c.session == session)
    return joined.order_by(passages.c.id)
