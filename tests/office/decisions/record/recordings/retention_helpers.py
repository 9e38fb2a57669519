"""What `test_retention.py` shares with other tests."""

from pathlib import Path
from types import SimpleNamespace

from office.kit.changes import change
from office.papers.outgoing.tables import outgoing
from tests.office.backoffice import THE_HUB
from tests.office.decisions.record.recordings.recorded import LASTS, held


def record(house, until: float = LASTS) -> Path:
    """Hold a sitting today, and return the folder of its recording."""
    clock = SimpleNamespace(now=lambda: house.now)
    held(SimpleNamespace(clock=clock, engine=house.doors.engine, doors=house.doors), until=until)
    folder = house.doors.settings.recordings_dir / "1" / "B1"
    folder.mkdir(parents=True)
    (folder / "voice-1.opus").write_bytes(b"sound")
    return folder


def add_minutes(house, subject: str = "minutes:1", state: str = "issued") -> None:
    texts = dict.fromkeys(("title", "place", "link", "head", "owner"), "") | {"series": "minutes"}
    with change(house.office, THE_HUB, house.now) as tx:
        tx.insert(outgoing, subject=subject, state=state, recipients=[], submitted_at=0, **texts)
