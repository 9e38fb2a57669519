"""The audit log on its way to rsyslog."""

import json
import re
import socket
from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlalchemy import delete

from db.audit import audit
from db.engine import write
from hub.auth.service import Door
from office.administration.admin.audit import forwarding, syslog
from office.administration.admin.audit.entries import FieldChange, LogEntry, Position
from office.administration.admin.health.checks import check_connections
from office.administration.admin.health.installation import Installation
from office.kit.connections import ServiceError
from tests.hub.auth.hall import ADMIN, CLERK, HA
from tests.office.administration.admin.audit.collector import silent_collector
from tests.office.administration.admin.audit.helpers import forward, logged_ids, state
from tests.office.casework.letters.counter import permit
from tests.support.pace import PATIENCE


def received_ids(collector, house) -> list[str]:
    return sorted(body["id"] for _, body in collector.received(len(logged_ids(house))))


def health(house):
    installation = Installation(house.doors.settings, house.now, "en", running=True)
    installation.office = house.office
    installation.has_database = lambda _name: True
    return next(check_connections(installation))


@pytest.mark.slow
@pytest.mark.both_databases
def test_every_entry_arrives_once_across_an_outage(backoffice, collector, monkeypatch):
    monkeypatch.setattr(forwarding, "BATCH_SIZE", 10)
    backoffice.later(16 * 60)
    assert state(backoffice) == "behind"
    collector.start()
    assert forward(backoffice) == "working"
    assert received_ids(collector, backoffice) == logged_ids(backoffice)
    collector.stop()

    permit(backoffice)
    backoffice.knock(HA, "000000", "tablet")
    assert forward(backoffice) == "failing"
    assert health(backoffice).status == "warning"
    assert "Entries are kept" in health(backoffice).message("en")

    collector.start()
    assert (forward(backoffice), forward(backoffice)) == ("working", "working")
    assert health(backoffice).status == "ok"
    assert received_ids(collector, backoffice) == logged_ids(backoffice)
    messages = {header[-1]: (header, body) for header, body in collector.received(1)}
    header, body = messages["letter_permit.added"]
    assert header[:3] == ["1", "13", "notice"]
    assert re.fullmatch(r"2026-11-30T\d\d:\d\d:\d\d(\.\d{6})?\+07:00", header[3])
    assert (header[4], body["actor"], body["subject"]) == ("nghitruong", ADMIN, CLERK)
    assert body["actor_name"].startswith("Trần Quản Trị")
    assert body["changes"] == [{"field": "granted_by", "before": None, "after": ADMIN}]
    assert messages["refused"][0][2] == "warning"


@pytest.mark.slow
def test_nothing_counts_as_sent_until_both_sides_trust_each_other(
    backoffice, collector, monkeypatch, tmp_path
):
    collector.start("x509/certvalid")
    with monkeypatch.context() as patch:
        patch.delenv("SSL_CERT_FILE")
        assert forward(backoffice) == "failing"
        assert "is not trusted" in health(backoffice).message("en")
    assert forward(backoffice) == "failing"
    own = tmp_path / "client.pem"
    backoffice.set(syslog_client_certificate=str(own))
    assert forward(backoffice) == "failing"
    assert "syslog_client_certificate" in health(backoffice).message("en")
    own.write_text(collector.certificate.read_text() + collector.key.read_text())
    assert forward(backoffice) == "working"
    assert received_ids(collector, backoffice) == logged_ids(backoffice)


@pytest.mark.slow
def test_a_restored_database_that_reuses_numbers_loses_no_entry(backoffice, collector):
    collector.start()
    forward(backoffice)
    count = len(logged_ids(backoffice))
    with write(backoffice.doors.engine) as connection:
        connection.execute(delete(audit).where(audit.c.number == count))
        row = {"actor": "", "act": "signed_in", "subject": "new", "address": "", "detail": "{}"}
        connection.execute(audit.insert().values(number=count, at=backoffice.now + 1, **row))
    forward(backoffice)
    assert collector.received(2 * count)[-1][1]["subject"] == "new"


@pytest.mark.slow
def test_a_collector_that_hangs_holds_no_lock(backoffice):
    with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor() as pool:
        silent.settimeout(PATIENCE)
        backoffice.set(syslog_host="127.0.0.1", syslog_port=silent.getsockname()[1])
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(syslog, "TIMEOUT_SECONDS", PATIENCE)
            running = pool.submit(forward, backoffice)
            with silent.accept()[0]:
                permit(backoffice)  # writes to both databases
                assert not running.done()
        assert running.result(PATIENCE) == "failing"


@pytest.mark.slow
def test_a_collector_that_ignores_our_goodbye_gets_each_entry_once(backoffice, collector):
    with silent_collector(collector, reads=True) as received:
        assert forward(backoffice) == "working"
    assert sorted(re.findall(r'"id":"([\d.]+)"', received.decode())) == logged_ids(backoffice)
    assert forward(backoffice) == "working"  # nobody listens now, and nothing is left to send


@pytest.mark.slow
def test_a_collector_that_stops_reading_does_not_count_as_reached(backoffice, collector):
    with silent_collector(collector, reads=False), pytest.raises(ServiceError) as failure:
        syslog.deliver(backoffice.doors.settings, [b"x" * syslog.MAX_MESSAGE_BYTES])
    assert failure.value.reason == "audit.unreachable"


@pytest.mark.parametrize("subject", ["Đỗ Thị Huệ", "ệ" * 500, "🙂" * 500], ids=len)
def test_a_message_is_json_in_ascii_and_fits_however_its_letters_are_escaped(subject):
    entry = LogEntry(
        place=Position(1_796_058_000_000_123, 7, 0),
        actor="a",
        address="",
        action="unit",
        subject=subject,
        details={},
        changes=[FieldChange("name", subject, subject)],
    )
    [message] = syslog.format_messages(entry, "hub.example", {"a": "Lê Thị Hoa"})
    assert len(message) <= syslog.MAX_MESSAGE_BYTES
    body = json.loads(message.decode("ascii").split(" ", 7)[7])
    assert (body["actor_name"], body["subject"][:100]) == ("Lê Thị Hoa", subject[:100])


def test_a_long_entry_is_split_and_a_line_break_forges_nothing():
    changes = [FieldChange(f"field{number}", "ệ" * 3000, "\n\x01" * 900) for number in range(9)]
    entry = LogEntry(
        place=Position(1_796_058_000_000_123, 7, 0),
        actor="a",
        address="",
        action="rule_set",
        operation="changed",
        subject="x\n<1>1 forged",
        details={},
        changes=changes,
    )
    messages = list(syslog.format_messages(entry, "hub.example", {}))
    header = b"<109>1 2026-12-01T00:00:00.000123+07:00 hub.example nghitruong - rule_set.changed - "
    assert all(len(it) <= syslog.MAX_MESSAGE_BYTES and b"\n" not in it for it in messages)
    bodies = [json.loads(message.removeprefix(header)) for message in messages]
    assert [it["field"] for body in bodies for it in body["changes"]] == [
        it.field for it in changes
    ]


def test_the_page_names_no_collector_on_the_server_itself(backoffice):
    admin, path = backoffice.signed_in(ADMIN, Door.DESK), "/office/admin/connections/syslog"
    assert state(backoffice) == "off"
    admin.open(path)
    assert admin.fill_in(path, syslog_host="127.0.0.1").status_code == 400
    assert admin.fill_in(path, syslog_host="siem.example.test").status_code == 303


def test_an_entry_waits_for_a_lower_number_that_may_still_commit(backoffice):
    live, now = backoffice.doors.engine, backoffice.now
    last = len(logged_ids(backoffice))

    def commit(number: int) -> None:
        row = {"actor": "", "act": "signed_in", "subject": "", "address": "", "detail": "{}"}
        with write(live) as connection:
            connection.execute(audit.insert().values(number=number, at=now, **row))

    def ready(at: int) -> list[int]:
        return [it.place.number - last for it in forwarding.audit_entries_after(live, last, at)]

    commit(last + 2)
    commit(last + 4)
    assert ready(now) == []
    commit(last + 1)
    assert ready(now) == [1, 2]
    assert ready(now + forwarding.LONGEST_COMMIT) == [1, 2, 4]  # the third was rolled back
