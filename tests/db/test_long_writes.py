"""The log names a transaction that held the write lock for too long."""

from time import monotonic

from db import long_writes
from db.engine import write
from hub.auth.audit import ActingUser
from office.kit.changes import change


def test_a_long_transaction_is_logged_with_its_function(office_db, monkeypatch, caplog):
    monkeypatch.setattr(long_writes, "monotonic", lambda: monotonic() + 1)
    with write(office_db):
        pass
    with change(office_db, ActingUser("C1", ""), 0):
        pass
    name = f"{__name__}.test_a_long_transaction_is_logged_with_its_function"
    assert [message.partition(" held ")[0] for message in caplog.messages] == [name, name]


def test_a_short_transaction_is_not_logged(office_db, monkeypatch, caplog):
    began = monotonic()
    monkeypatch.setattr(long_writes, "monotonic", lambda: began + 1)
    with write(office_db):
        pass
    assert not caplog.messages
