"""The periodic job that finds new clips of speeches and transcribes them.

A speech is withheld, and never transcribed, if it was made in private or on a secret item.
"""

import logging
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, SECOND
from hub.meeting.media.clips import MADE, Made
from hub.settings import Settings
from office.council.places.queries import commune_names
from office.decisions.record.loader import account_in
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.hints import hints_for
from office.decisions.record.transcripts.model import missing_requirement
from office.decisions.record.transcripts.process import (
    PATIENCE,
    SLOWEST,
    RecogniserProcess,
    start_recogniser,
)
from office.decisions.record.transcripts.queries import Word, clip_name
from office.decisions.record.transcripts.rules import in_passages, split
from office.decisions.record.transcripts.speeches import Speech, speeches_of
from office.decisions.record.transcripts.tables import Origin, transcripts
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, Retry
from office.kit.jobs.queue import run_again
from office.text.ml_models.store import model_folder

log = logging.getLogger(__name__)


class Clip(NamedTuple):
    session: int
    speech: str
    file: Path
    made: Made
    hints: tuple[str, ...] = ()


def untranscribed_clips(
    connection: Connection, settings: Settings, session: int | None = None
) -> list[Clip]:
    """Return the finished clips that have no transcript row, the latest session's first."""
    rows = select(*transcripts.c["session", "speech"])
    known = {
        tuple(row)
        for row in connection.execute(rows.filter_by(session=session) if session else rows)
    }
    clips = []
    for file in settings.recordings_dir.glob(f"{session or '*'}/*/{MADE}/{clip_name('*')}.mp3"):
        key = parse_id(file.parents[2].name), file.stem.removeprefix(clip_name(""))
        if key not in known and (result := RecordingFolder(file.parents[1]).clip(file.stem)):
            clips.append(Clip(*key, file.absolute(), result))
    return sorted(clips, key=lambda clip: (-clip.session, parse_id(clip.speech)))


def transcribe_clips(job: Job) -> None:
    """Transcribe all waiting clips, if a speech model is installed.

    Each is stored when it is done, so a job that is stopped loses only the one at hand.
    """
    if not model_folder(job.settings, "speech") or missing_requirement(job.settings):
        return
    with job.office.connect() as connection:
        clips = untranscribed_clips(connection, job.settings)
    work = list(_allowed(job, clips))
    done = 0
    while done < len(work) and (folder := model_folder(job.settings, "speech")):
        job.require_slot()
        with start_recogniser(job.settings) as child:
            alive = True
            while alive and done < len(work) and folder == model_folder(job.settings, "speech"):
                alive = _transcribe(job, child, *work[done], (done, len(work)))
                done += 1
                _share_slot(job)


def _share_slot(job: Job) -> None:
    """End this run and queue another, if the worker's slot is wanted.

    Unlike `give_way`, this ignores the council's own jobs: the model is slow to load again.
    """
    if job.slot_is_wanted():
        run_again(job, 0)


def _allowed(job: Job, clips: list[Clip]) -> Iterator[tuple[Clip, Speech]]:
    """Yield the clips that may be transcribed, each with its speech. Withhold the others."""
    with job.office.connect() as connection:
        places = commune_names(connection).values()
    for session in dict.fromkeys(clip.session for clip in clips):
        job.progress(0, len(clips))
        try:
            account = account_in(job.settings, job.office, session)
            speeches = speeches_of(account)
        except UserError as refused:
            log.warning("session %d is not written down: %s", session, refused.reason)
            continue
        session_clips = [clip for clip in clips if clip.session == session]
        _withhold(job, [clip for clip in session_clips if clip.speech not in speeches])
        for clip in session_clips:
            if clip.speech in speeches:
                hints = tuple(hints_for(account, clip.speech, places))
                yield clip._replace(hints=hints), speeches[clip.speech]


def _withhold(job: Job, clips: list[Clip]) -> None:
    """Store a withheld row for each clip, or its journal would be replayed every minute."""
    blank = {"under": [], "speaker": "", "day": date.min, "hour": "", "clip": "", "revision": 0}
    with write(job.office) as connection:
        for clip in clips:
            if storage.find_transcript(connection, clip.session, clip.speech) is None:
                new = transcripts.insert().values(session=clip.session, speech=clip.speech, **blank)
                connection.execute(new.values(origin=Origin.WITHHELD))


def _transcribe(
    job: Job, child: RecogniserProcess, clip: Clip, speech: Speech, progress: tuple[int, int]
) -> bool:
    """Transcribe and store one clip. Return False if the child process failed and has exited."""
    job.progress(*progress)
    with job.office.connect() as connection:
        if storage.is_secret(connection, speech):
            return True
    words, origin = [], Origin.MACHINE
    try:
        for some in child.hear(
            clip.file, PATIENCE + SLOWEST * clip.made.length / SECOND, clip.hints
        ):
            words += [Word(t, w.start, w.end, w.unsure) for w in some for t in split(w.text)]
            job.progress(*progress)
    except Retry:  # ended from outside, as when the machine shuts down
        raise
    except UserError:
        words, origin = [], Origin.FAILED
    with storage.rewording(job.office, ActingUser(HUB_ACTOR, ""), job.now) as connection:
        storage.add(connection, speech, origin, in_passages(words), clip.made.wish)
    return origin is Origin.MACHINE


WRITE_DOWN = JobKind("transcripts.write_down", transcribe_clips, every=timedelta(minutes=1))
