"""Starts the demonstration in a folder and uses it: `python -m tests.nghitruong.demo.tour DATA`."""

import re
import shutil
import sys
from pathlib import Path

import httpx
from msgspec import json
from sqlalchemy import Engine, select

from hub.clock import machine_time
from hub.meeting.base import SECOND
from hub.meeting.media.clips import Made
from hub.settings import Settings
from nghitruong.demo.office.speech_sound import FOLDER
from office.decisions.library.search.meaning import count_unencoded
from office.decisions.library.slice import SEARCH
from office.decisions.library.tables import vectors
from office.decisions.record.loader import account_in
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.speeches import speeches_of
from office.decisions.record.transcripts.tables import Origin, transcripts
from office.kit.database.engine import open_office
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.text.ml_models.store import installed_folder
from tests.nghitruong.cli.running import running
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

SECONDS = 10 * PATIENCE


def tour(data: Path) -> None:
    settings = Settings(data_dir=data)
    with (
        running("demo", "--data", data, "--json") as demo,
        httpx.Client(follow_redirects=True, timeout=PATIENCE) as browser,
    ):
        links, office = demo.told(), open_office(data)
        start = browser.get(f"{links['url']}/demo").raise_for_status()
        form = dict(re.findall(r'type="hidden" name="(\w+)" value="(.*?)"', start.text))
        for role in ("chair", "clerk"):
            browser.post(f"{links['url']}/demo/roles/{role}", data=form).raise_for_status()
        browser.get(links["portal"]).raise_for_status()
        if installed_folder(settings, "speech"):  # this takes minutes
            wait_until(lambda: not _has_jobs(office), SECONDS)
            _transcribe(settings, office)
            wait_until(lambda: not count_unencoded(office, settings), SECONDS)
            with office.connect() as connection:
                assert connection.scalar(select(vectors.c.id))
        found = browser.get(links["url"] + SEARCH, params={"q": "lũ làm mất mùa thì được gì"})
        assert (found.status_code, found.url.path) == (200, SEARCH)
        demo.stop()


def _has_jobs(office: Engine) -> bool:
    """Return whether the demonstration is still making its papers."""
    now = (jobs.c.state == State.RUNNING) | (jobs.c.due_at <= machine_time())
    query = select(jobs.c.id).where(jobs.c.state.in_(ACTIVE), jobs.c.periodic.is_(None), now)
    with office.connect() as connection:
        return connection.scalar(query) is not None


def _transcribe(settings: Settings, office: Engine) -> None:
    """Give the last speech a clip, and wait until the worker has written it down."""
    speech = list(speeches_of(account_in(settings, office, 1)))[-1]
    name, folder = f"speech-{speech}", RecordingFolder.of(settings, 1, "B1").folder / "made"
    folder.mkdir(parents=True, exist_ok=True)
    shutil.copy(min(FOLDER.glob("*.mp3"), key=lambda it: it.stat().st_size), folder / f"{name}.mp3")
    (folder / f"{name}.json").write_bytes(json.encode(Made(id=name, wish="1", length=30 * SECOND)))

    def origin() -> str | None:
        with office.connect() as connection:
            return connection.scalar(select(transcripts.c.origin).filter_by(speech=speech))

    wait_until(lambda: origin() is not None, SECONDS)
    assert origin() == Origin.MACHINE


if __name__ == "__main__":
    tour(Path(sys.argv[1]))
