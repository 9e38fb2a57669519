"""Turns an archive into a data folder, which is then restored as any backup is."""

import json
from collections.abc import Mapping
from pathlib import Path

from sqlalchemy import Connection

from db import journal
from db.box import counted_ballot
from db.box_lines import counted_line
from db.box_loss import store_bare_trackers
from db.engine import live_engine, write
from db.migrate import upgrade
from hub.errors import UserError
from hub.meeting.state.meeting import Meeting
from hub.record.boxes import Box
from hub.settings import Settings
from office.decisions.record.archive import verify
from office.decisions.record.archive.folder import METADATA, SCHEMA
from office.decisions.record.archive.office_rows import OFFICE, read_rows
from office.decisions.record.archive.record import meeting_after, read_record
from office.kit.database.engine import open_office


def unpack(archive: Path, empty: Settings) -> int:
    """Fill an empty data folder from an archive, and return the session's number.

    Raise UserError if this installation's `verify.py` rejects the archive. The archive's own copy
    is never run.
    """
    session = _verify_archive(archive)
    rows, boxes = read_record(archive)
    live, office = live_engine(empty.data_dir), open_office(empty.data_dir)
    try:
        upgrade(live)
        with write(live) as connection:
            journal.append(connection, session, rows)
            _fill_boxes(connection, session, boxes)
            _fill_trackers(connection, session, meeting_after(rows))
        read_rows(archive, empty, office)
    finally:
        live.dispose()
        office.dispose()
    return session


def _verify_archive(archive: Path) -> int:
    """Return an archive's session, or refuse if it is damaged, incomplete or of another format."""
    try:
        withheld = verify.read_journal(archive, []).withheld
    except verify.Misfit as misfit:
        raise UserError("archive.unfit", what=str(misfit)) from misfit
    if wrong := verify.wrong_files(archive):
        raise UserError("archive.unfit", what=wrong[0])
    facts = json.loads((archive / METADATA).read_bytes())
    if facts["schema"] != SCHEMA:
        raise UserError("archive.other_version")
    if withheld or not (archive / OFFICE).is_file():
        raise UserError("archive.not_restorable")
    return int(facts["session"])


def _fill_boxes(connection: Connection, session: int, boxes: Mapping[str, Box]) -> None:
    """Insert the anonymous counted ballots of each secret vote into the live database."""
    for vote, box in boxes.items():
        own = {"meeting": session, "vote": vote}
        ballots = [{**own, "random": key, "choice": choice} for key, choice in box.counted]
        lines = [{**own, **line._asdict()} for line in box.lines]
        for table, rows in ((counted_ballot, ballots), (counted_line, lines)):
            if rows:
                connection.execute(table.insert(), rows)


def _fill_trackers(connection: Connection, session: int, meeting: Meeting) -> None:
    """Store the trackers (the ballots' fingerprints) of verifiable votes, without the ballots.

    An archive outlives today's encryption, so it holds no encrypted ballots.
    """
    for vote in meeting.votes.values():
        store_bare_trackers(connection, session, vote)
