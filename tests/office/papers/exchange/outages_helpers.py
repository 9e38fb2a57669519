"""What `test_outages.py` shares with other tests."""

from hub.meeting.base import SECOND
from office.kit.files.content import read_stored_file
from office.kit.jobs import queue
from office.papers.exchange.tables import copies, enclosures, inbox
from office.papers.outgoing.tables import deliveries
from tests.office.papers.exchange.councils import OPAQUE

TITLES, HOUR = ["một", "hai", "ba"], 3600 * SECOND


def let_pass(monkeypatch, span: int) -> None:
    time = queue.queue_time
    monkeypatch.setattr(queue, "queue_time", lambda connection: time(connection) + span)


def check_arrived_once(sender, receiver, titles: list[str]) -> None:
    arrived = [it for it in receiver.rows(inbox, "subject", "state") if it[0]]
    assert arrived == [(it, "waiting") for it in titles]
    kept = [
        read_stored_file(receiver.doors.settings, it) for (it,) in receiver.rows(enclosures, "file")
    ]
    assert kept == [OPAQUE + it.encode() for it in titles]
    assert sender.rows(copies, "status") == [("01",)] * len(titles)
    assert sender.rows(deliveries, "state") == [("sent",)] * len(titles)
