"""What `test_maintenance.py` shares with other tests."""

import sqlite3
from contextlib import closing

from db.engine import LIVE_FILE
from hub.auth import restores
from hub.auth.service import Door
from office.papers.exchange.ends.axis import AxisEnd
from tests.hub.meeting.sentences import CLERK, plan


def events_in(data):
    with closing(sqlite3.connect(data / LIVE_FILE)) as record:
        return record.execute("SELECT digest FROM event").fetchall()


def with_session(province, council):
    record = province.record_of(council)
    record.prepare(plan())
    cookies = record.cookies(CLERK, Door.DESK)
    record.close()
    return cookies


def assert_restored(province, council, cookies):
    """Check that a clerk must sign in again, and can work once the accounts are confirmed."""
    host, record = council.record.hub_host, province.record_of(council)
    assert province.http(host, cookies).get("/office").headers["location"] == "/sign-in/staff"
    clerk = province.http(host, record.cookies(CLERK, Door.DESK))
    assert clerk.get("/office").status_code == 503
    restores.confirm(record.engine, restores.HUB, record.clock.now())
    record.close()
    assert clerk.get("/office").status_code == 200


def end_of(province, organ_id, token):
    end = AxisEnd(f"http://127.0.0.1:{province.port}", organ_id, token)
    end._headers["Host"] = f"truc.localhost:{province.port}"  # Python may not resolve that name
    return end
