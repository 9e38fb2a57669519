"""Two copies of one council run the real timed jobs for a simulated month, awake and asleep."""

from collections import Counter
from datetime import timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.accounts import account
from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.clock import localtime
from office.kit.jobs import queue, wake
from office.kit.jobs.worker import Worker
from office.kit.notices import smtp
from office.kit.notices.tables import mailbox, notice
from office.kit.registry import job_kinds
from tests.releases.opening_helpers import NOW, opened, unpack

pytestmark = [pytest.mark.long, pytest.mark.no_cover, pytest.mark.timeout(300)]

MAIL = {"smtp_host": "mail.test", "smtp_from": "hdnd@mail.test", "files_spare_mb": 0}
END = NOW + 31 * DAY
POLL = DAY // 3  # of the awake council. From 22:00 on, so it also runs between midnight and 07:00


def simulate(folder, monkeypatch, *, asleep):
    """Return on which day each mail was sent, each notice written and each daily job run."""
    done, now = Counter(), NOW

    def record(*what):
        done[localtime(now).date(), *what] += 1

    def counted(kind):
        is_daily = kind.every and kind.every >= timedelta(days=1)
        return (
            replace(kind, run=lambda job: record(kind.name) or kind.run(job)) if is_daily else kind
        )

    monkeypatch.setattr(queue, "queue_time", lambda _: now)
    monkeypatch.setattr(
        smtp, "send_mail", lambda _, to, subject, *__, **___: record("mail", to, subject)
    )
    kinds = [counted(kind) for kind in job_kinds().values() if not is_left_out(kind)]
    by_name = {kind.name: kind for kind in kinds}
    monkeypatch.setattr(wake, "job_kinds", lambda: by_name)
    with opened(unpack("0e26858e", "demo", folder)) as app:
        office, settings = app.site.office, replace(app.settings, **MAIL)
        give_addresses(app)
        while now < END:
            with write(office) as connection:
                queue.schedule(connection, kinds, now)
                wake.bring_forward(connection, by_name if asleep or now == NOW else {}, now)
            Worker(office, settings, kinds).run_due()
            now = max(now + MINUTE, wake.next_wake(office, settings, now)) if asleep else now + POLL
        with office.connect() as connection:
            for row in connection.execute(select(notice).where(notice.c.at >= NOW)):
                done[localtime(row.at).date(), "notice", row.person, row.key, row.link] += 1
    return {key: count for key, count in done.items() if key[0] < localtime(END).date()}


def is_left_out(kind):
    """Conversions, and the jobs that follow what people do within minutes. Nobody does anything."""
    return kind.heavy or (kind.every and kind.every < timedelta(minutes=10) and not kind.next_run)


def give_addresses(app):
    with app.site.auth.engine.connect() as live, write(app.site.office) as office:
        office.execute(mailbox.delete())
        for person in live.scalars(select(account.c.person)):
            row = {
                "person": person,
                "address": f"{person}@mail.test",
                "language": "vi",
                "muted": "",
            }
            office.execute(mailbox.insert().values(row))


def test_a_sleeping_council_does_everything_on_the_same_day(tmp_path, monkeypatch, bundled):
    awake = simulate(tmp_path / "awake", monkeypatch, asleep=False)
    assert len({day for day, what, *_ in awake if what == "mail"}) >= 5
    assert simulate(tmp_path / "asleep", monkeypatch, asleep=True) == awake
