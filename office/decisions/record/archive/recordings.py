"""Adds the audio of the archive's speeches and votes, and the speeches' transcripts."""

import shutil
from collections.abc import Iterator
from pathlib import Path

from hub.catalogue import text
from hub.meeting.media.clips import FILE, MADE, Subject, folder_name
from office.decisions.record.account import Account, Part, to_local_time
from office.decisions.record.archive.holdings import ArchiveWriter
from office.decisions.record.archive.record import write_json
from office.decisions.record.drafting.wording import SpeechText
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.queries import Word, speech_texts, words_in

RECORDINGS, TRANSCRIPTS = "recordings", "transcripts"
Spoken = dict[str, tuple["SpeechText", list["Word"]]]


def recorded_files(writer: ArchiveWriter) -> dict[str, Path]:
    account, result = writer.account, dict[str, Path]()
    for sitting in account.export.sittings:
        shelf = RecordingFolder.of(writer.settings, account.session, sitting.id)
        # The whole sitting, its film and its plan hold everything that was said in it.
        hides_closed_part = account.has_closed_part and account.part is not Part.WHOLE
        uncut = not account.secret and not hides_closed_part
        files = _all_of(shelf) if uncut else _clips_of(shelf, account)
        result |= {f"{RECORDINGS}/{folder_name(sitting.id)}/{path.name}": path for path in files}
    return result


def _all_of(shelf: RecordingFolder) -> Iterator[Path]:
    files = sorted((shelf.folder / MADE).glob("*"))
    return (path for path in files if FILE.fullmatch(path.name) or path.suffix == ".json")


def _clips_of(shelf: RecordingFolder, account: Account) -> Iterator[Path]:
    """Return the MP3 clips of the speeches and votes that an account has."""
    speeches = (f"{Subject.SPEECH}-{speech.id}" for speech in account.export.speeches)
    votes = (f"{Subject.VOTE}-{value}" for value in account.votes)
    return filter(None, (shelf.file(f"{name}.mp3") for name in (*speeches, *votes)))


def add_recording(writer: ArchiveWriter, path: str, file: Path) -> None:
    shutil.copyfile(file, writer.room_for(path, file.stat().st_size))


def spoken_in(writer: ArchiveWriter) -> Spoken:
    """Return the text and timed words of each speech of the account that has a transcript."""
    account = writer.account
    with writer.office.connect() as connection:
        texts, words = (
            speech_texts(connection, account.session),
            words_in(connection, account.session),
        )
    transcribed = (speech.id for speech in account.export.speeches if speech.id in texts)
    return {speech: (texts[speech], words.get(speech, [])) for speech in transcribed}


def add_transcripts(writer: ArchiveWriter, spoken: Spoken) -> None:
    for speech in (entry for entry in writer.account.export.speeches if entry.id in spoken):
        (speech_text, words), stem = (
            spoken[speech.id],
            f"{TRANSCRIPTS}/{Subject.SPEECH}-{speech.id}",
        )
        who, when = writer.account.name_of(speech.person), to_local_time(speech.started_at)
        mark = "" if speech_text.confirmed else text(writer.language, "archive.by_machine")
        writer.put(
            f"{stem}.txt", f"{who}, {when:%H:%M %d/%m/%Y}\n{mark}\n{speech_text.text}\n".encode()
        )
        write_json(
            writer.folder / f"{stem}.json", {"confirmed": speech_text.confirmed, "words": words}
        )


def put_back(archive: Path, recordings: Path) -> None:
    for sitting in (archive / RECORDINGS).glob("*/"):
        path = recordings / sitting.name / MADE
        for folder in (recordings.parent, recordings, path.parent, path):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        for file in sitting.glob("[!.]*"):
            shutil.copyfile(file, path / file.name)
