"""The sound of the speeches and votes that the archive tells of, each speech with its text."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.media.clips import FILE, MADE, Subject, folder_name
from office.record.account import Part, in_the_hall
from office.record.archive.record import write_json
from office.record.transcripts.said import said_in, words_in
from office.session.recordings.shelf import Shelf

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.record.account import Account
    from office.record.archive.holdings import Making
    from office.record.drafting import Said
    from office.record.transcripts.said import Word

RECORDINGS, TRANSCRIPTS = "recordings", "transcripts"
Spoken = dict[str, tuple["Said", list["Word"]]]


def recorded_files(making: Making) -> dict[str, Path]:
    """Return them by their path in the archive."""
    account, found = making.account, dict[str, Path]()
    for sitting in account.export.sittings:
        shelf = Shelf.of(making.settings, account.session, sitting.id)
        # The whole sitting, its film and its plan hold everything that was said in it.
        uncut = not account.secret and (account.part is Part.WHOLE or not account.has_closed_part)
        files = _all_of(shelf) if uncut else _clips_of(shelf, account)
        found |= {f"{RECORDINGS}/{folder_name(sitting.id)}/{one.name}": one for one in files}
    return found


def _all_of(shelf: Shelf) -> Iterator[Path]:
    files = sorted((shelf.folder / MADE).glob("*"))
    return (one for one in files if FILE.fullmatch(one.name) or one.suffix == ".json")


def _clips_of(shelf: Shelf, account: Account) -> Iterator[Path]:
    speeches = (f"{Subject.SPEECH}-{one.id}" for one in account.export.speeches)
    votes = (f"{Subject.VOTE}-{one}" for one in account.votes)
    return filter(None, (shelf.file(f"{name}.mp3") for name in (*speeches, *votes)))


def add_recording(making: Making, path: str, file: Path) -> None:
    shutil.copyfile(file, making.room_for(path, file.stat().st_size))


def spoken_in(making: Making) -> Spoken:
    account = making.account
    with making.office.connect() as connection:
        said, words = said_in(connection, account.session), words_in(connection, account.session)
    told = (one.id for one in account.export.speeches if one.id in said)
    return {speech: (said[speech], words.get(speech, [])) for speech in told}


def add_transcripts(making: Making, spoken: Spoken) -> None:
    """Write each speech's text for people and its timed words for programs."""
    for speech in (one for one in making.account.export.speeches if one.id in spoken):
        (said, words), stem = spoken[speech.id], f"{TRANSCRIPTS}/{Subject.SPEECH}-{speech.id}"
        who, when = making.account.name_of(speech.person), in_the_hall(speech.started_at)
        mark = "" if said.confirmed else text(making.language, "archive.by_machine")
        making.put(f"{stem}.txt", f"{who}, {when:%H:%M %d/%m/%Y}\n{mark}\n{said.text}\n".encode())
        write_json(making.folder / f"{stem}.json", {"confirmed": said.confirmed, "words": words})


def put_back(archive: Path, recordings: Path) -> None:
    """Copy an archive's recordings into the folder of their session."""
    for sitting in (archive / RECORDINGS).glob("*/"):
        made = recordings / sitting.name / MADE
        for folder in (recordings.parent, recordings, made.parent, made):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        for file in sitting.glob("[!.]*"):
            shutil.copyfile(file, made / file.name)
