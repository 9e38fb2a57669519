"""Jobs and mail that release 80af6fd7 left waiting are finished after an upgrade."""

import json
import re
import sqlite3
from contextlib import closing
from datetime import datetime

import pytest
from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.testclient import TestClient

from db.accounts import account
from db.engine import OFFICE_FILE, live_engine, write
from hub.auth.service import MINUTE, SECOND
from nghitruong.__main__ import main
from nghitruong.app.asgi import ASGIApplication
from nghitruong.demo.office.registry import HOOKS
from office.kit.jobs import queue
from office.kit.jobs.tables import State, jobs
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.sessions.documents.tables import pages
from office.sessions.guests.tables import guests
from tests.office.sessions.members.council import Postbox
from tests.releases.duties import tick_duties
from tests.releases.opening_helpers import assert_shown, opened, unpack

NEXT_DAY = int(datetime.fromisoformat("2026-12-23T10:00+07:00").timestamp()) * SECOND
# Each unsent mail has an address of its own. These carry a link to the given text.
LINKED = {
    "PETITION": "Lắp đèn đường.",
    "PETITION-REMINDER": "Sửa cầu treo.",
    "TASK": "Nạo vét kênh",
    "TASK-REMINDER": "Thay cột điện",
}
SUBJECTS = {"A1": "Kỳ họp thứ 31", "A2": "Kỳ họp thứ 31", "C1": "Báo cáo", "REPORT": "11/2026"}


def test_queued_jobs_finish_and_each_mail_is_sent_once(tmp_path, monkeypatch, bundled):
    data = unpack("80af6fd7-queued", "queued", tmp_path)
    postbox = Postbox()
    with opened(data) as app, postbox.listening():
        tick_duties(app.engine)
        office = app.site.office
        settings = replace(app.settings, files_spare_mb=0, **postbox.settings)
        monkeypatch.setattr(queue, "queue_time", lambda _: app.clock.now())
        with office.begin() as connection:
            queue.schedule(connection, job_kinds().values(), NEXT_DAY)
        for now in (NEXT_DAY, NEXT_DAY + 31 * MINUTE):  # a second round must repeat no mail
            app.clock.set_to(now)
            Worker(office, settings, job_kinds().values()).run_due()

        with office.connect() as connection:
            scheduled = jobs.c.periodic.is_not(None) & (jobs.c.state == State.WAITING)
            finished = (jobs.c.state == State.DONE) | (scheduled & (jobs.c.attempts == 0))
            overdue = jobs.c.due_at < now
            assert connection.execute(select(jobs).where(~finished | overdue)).all() == []
            assert connection.scalar(select(func.count(guests.c.id))) == 102
            assert connection.scalar(select(pages.c.text)) == "Báo cáo ngân sách"
            export = connection.scalar(select(jobs.c.outcome).filter_by(kind="guests.exporting"))
            assert export["is_file"]

        mails = postbox.take()  # fails if an address got two
        assert mails.keys() == LINKED.keys() | SUBJECTS.keys()
        for recipient, subject in SUBJECTS.items():
            assert subject in mails[recipient]["Subject"]
        old_answer, old_task = json.loads((data / "links.json").read_bytes())
        links = {old_answer: "Sửa cầu treo.", old_task: "Thay cột điện"}
        for recipient, text in LINKED.items():
            links[re.search(r"/(answer|task)/[\w-]{43}", mails[recipient].get_content())[0]] = text
        client = TestClient(ASGIApplication(app, stop=lambda: None), settings.public_origins[0])
        with closing(client):
            assert_shown(client, links)
    assert main(["verify", "--data", str(data)]) == 0


@pytest.mark.slow
def test_an_account_closed_before_the_upgrade_gets_no_queued_mail(tmp_path, monkeypatch, bundled):
    data = unpack("80af6fd7-queued", "queued", tmp_path)
    live = live_engine(data)
    with write(live) as connection:
        closing_two = account.update().where(account.c.person.in_(("A1", "C1")))
        assert connection.execute(closing_two.values(closed=True)).rowcount == 2
    live.dispose()
    postbox = Postbox()
    with opened(data) as app, postbox.listening():
        tick_duties(app.engine)
        settings = replace(app.settings, **postbox.settings)
        monkeypatch.setattr(queue, "queue_time", lambda _: NEXT_DAY)
        kinds = [job_kinds()[name] for name in ("notices.mail", "convening.sending")]
        Worker(app.site.office, settings, kinds).run_due()
        assert postbox.take().keys() == {"A2"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "folder"),
    [
        ("80af6fd7-queued", "queued"),
        ("0e26858e", "demo"),
        ("f0fb27ca", "papers/issued"),
        ("6befadfa", "everyday/data"),
        ("e35f973cc", "everyday/data"),
    ],
)
def test_stored_arguments_fit_their_kinds_records(release, folder, tmp_path):
    with closing(sqlite3.connect(unpack(release, folder, tmp_path) / OFFICE_FILE)) as database:
        stored = database.execute("SELECT kind, args FROM job WHERE args != '{}'").fetchall()
    kinds = job_kinds() | {kind.name: kind for kind in HOOKS.jobs}
    assert stored
    for name, args in stored:
        assert isinstance(kinds[name].load_args(json.loads(args)), Struct), name
