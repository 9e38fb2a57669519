"""Deleted words leave a full-text index in short transactions."""

from contextlib import contextmanager

import pytest

from db.engine import OFFICE_FILE, office_engine, write
from office.sessions.documents.pipeline import traces

ADD = "INSERT INTO words (text) VALUES (?)"


@pytest.mark.parametrize("others_write", [0, 1, 2, 3], ids="a writer after every {} steps".format)
def test_a_large_index_is_rewritten_in_steps(tmp_path, monkeypatch, others_write):
    office, changed = office_engine(tmp_path), []
    with write(office) as connection:
        connection.exec_driver_sql("CREATE VIRTUAL TABLE words USING fts5(text)")
        lines = [(" ".join(f"w{row}x{word}" for word in range(40)),) for row in range(2000)]
        connection.exec_driver_sql(ADD, [*lines, ("zzzbimat",)])
    with write(office) as connection:
        connection.exec_driver_sql("DELETE FROM words WHERE text = 'zzzbimat'")

    @contextmanager
    def counted(engine):
        with write(engine) as connection:
            driver = connection.connection.driver_connection
            before = driver.total_changes
            yield connection
            changed.append(driver.total_changes - before)
        assert len(changed) < 100
        if others_write and len(changed) % others_write == 0:
            with write(engine) as connection:
                connection.exec_driver_sql(ADD, ("meanwhile",))

    monkeypatch.setattr(traces, "write", counted)
    monkeypatch.setattr(traces, "MERGE_PAGES", 10)
    traces.overwrite_deleted(office)
    assert not any(b"bimat" in file.read_bytes() for file in tmp_path.glob(f"{OFFICE_FILE}*"))
    assert len(changed) > 10
    assert max(changed) < sum(changed) / 2
    with write(office) as connection:
        connection.exec_driver_sql("INSERT INTO words (words) VALUES ('integrity-check')")
        assert connection.exec_driver_sql("SELECT rowid FROM words('w1999x39')").all() == [(2000,)]
    office.dispose()
