"""A mail server and a worker whose clock the test sets."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from sqlalchemy import Engine

from hub.settings import Settings
from office.kit.jobs import queue
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from tests.office.sessions.members.council import Postbox, at


@pytest.fixture
def postbox() -> Iterator[Postbox]:
    made = Postbox()
    with made.listening():
        yield made


@pytest.fixture
def mailing(postbox: Postbox, tmp_path: Path) -> Settings:
    return Settings(data_dir=tmp_path, origins=("https://hdnd.example.test",), **postbox.settings)


@pytest.fixture
def work(
    office_db: Engine, mailing: Settings, monkeypatch: pytest.MonkeyPatch
) -> Callable[..., None]:
    """Run the letters and reminders that are due at a time."""
    kinds = [kind for name, kind in job_kinds().items() if name.startswith(("conven", "opinions"))]

    def run(time: str, settings: Settings = mailing) -> None:
        monkeypatch.setattr(queue, "queue_time", lambda _: at(time))
        with office_db.begin() as connection:
            queue.schedule(connection, kinds, at(time))
        Worker(office_db, settings, kinds).run_due()

    return run
