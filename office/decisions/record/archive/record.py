"""Writes and reads a session's journal and opened boxes: `journal.jsonl` and `counts.json`."""

import json
from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from db import journal
from db.box_lines import CountedLine
from hub.errors import UserError
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.votes import UNDECIDED
from hub.record.boxes import EMPTY, Box
from hub.record.folder import boxes_of
from hub.record.replay import replay
from hub.settings import Settings
from office.decisions.record.account import Account
from office.decisions.record.archive.sealed_events import withheld_in
from office.kit.database.live import read_live

JOURNAL, COUNTS = "journal.jsonl", "counts.json"


class JournalWithBoxes(NamedTuple):
    """A session's events and ballot boxes, up to the head of its account.

    `withheld` has the events whose body is replaced by its hash: by number, their extracts if any.
    """

    rows: list[journal.Row]
    boxes: Mapping[str, Box]
    meeting: Meeting
    withheld: Mapping[int, str] = {}

    def gives(self, vote: Vote) -> bool:
        """Return whether a vote's events are written, so that it can be recounted."""
        return self.withheld.get(int(vote.id)) != ""


def record_in(settings: Settings, account: Account) -> JournalWithBoxes:
    with read_live(settings) as connection:
        boxes = boxes_of(connection, account.session)
        rows = list(journal.read(connection, account.session))
    return record_of(account, rows[: account.export.head.number], boxes)


def record_of(
    account: Account, rows: list[journal.Row], boxes: Mapping[str, Box]
) -> JournalWithBoxes:
    """Replay the events, and work out which of them are withheld.

    Refuse during a vote: nobody may see its ballots yet, and a box may be sealed.
    """
    meeting = meeting_after(rows)
    if any(vote.stage in UNDECIDED for vote in meeting.votes.values()):
        raise UserError("archive.vote_under_way")
    return JournalWithBoxes(rows, boxes, meeting, withheld_in(account, meeting, rows))


def meeting_after(rows: list[journal.Row]) -> Meeting:
    meeting = Meeting()
    for step in replay(rows):
        meeting = step.after
    return meeting


def write_record(folder: Path, record: JournalWithBoxes) -> None:
    lines = (_line(row, record.withheld.get(row.number)) for row in record.rows)
    (folder / JOURNAL).write_bytes(b"".join(msgspec.json.encode(line) + b"\n" for line in lines))
    votes = {
        vote.id: _counts(vote, record.boxes.get(vote.id, EMPTY))
        for vote in record.meeting.votes.values()
        if vote.is_counted and record.gives(vote)
    }
    counts: dict[str, object] = {"head": record.rows[-1].digest.hex(), "votes": votes}
    if host := record.meeting.host:  # the plan, which has their rules, may be withheld
        counts["bodies"] = host.bodies
    write_json(folder / COUNTS, counts)


def write_json(file: Path, content: object) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(msgspec.json.format(msgspec.json.encode(content), indent=1) + b"\n")


def _line(row: journal.Row, extract: str | None) -> dict[str, object]:
    """Return an event as a line of the file. Unless `extract` is None, its body is withheld."""
    head = {"number": row.number, "at": row.at, "actor": row.actor, "command": row.command_id}
    body = {"body": row.body.decode(), "salt": row.salt.hex()}
    seal = {"sealed": sha256(row.salt + row.body).hexdigest()}
    seal |= {"extract": extract} if extract else {}
    content = body if extract is None else seal
    return {**head, "name": row.name, **content, "digest": row.digest.hex()}


def _counts(vote: Vote, box: Box) -> dict[str, object]:
    """Return a vote's entry in `counts.json`: its tally and the contents of its box."""
    return {
        "title": vote.title,
        "form": vote.form,
        "stage": vote.stage,
        "tally": vote.tally,
        "marks": [line.counts for line in vote.sheet_tally.lines] if vote.sheet_tally else None,
        "box": [(key.hex(), choice) for key, choice in box.counted],
        "lines": [(line.line, line.random.hex(), line.mark) for line in box.lines],
    }


def read_record(folder: Path) -> tuple[list[journal.Row], dict[str, Box]]:
    """Read a folder that `verify.py` has found intact and of which nothing is withheld."""
    lines = (folder / JOURNAL).read_bytes().splitlines()
    votes = json.loads((folder / COUNTS).read_bytes())["votes"]
    boxes = {
        vote: Box(
            tuple((bytes.fromhex(key), choice) for key, choice in counts["box"]),
            tuple(CountedLine(n, bytes.fromhex(key), mark) for n, key, mark in counts["lines"]),
        )
        for vote, counts in votes.items()
    }
    return [_row(json.loads(line)) for line in lines], boxes


def _row(line: dict[str, Any]) -> journal.Row:
    head = line["number"], line["at"], line["actor"], line["command"], line["name"]
    seal = bytes.fromhex(line["salt"]), bytes.fromhex(line["digest"])
    return journal.Row(*head, line["body"].encode(), *seal)
