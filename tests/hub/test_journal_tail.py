"""A journal's tail survives restarts, torn writes and a disk that refuses it."""

from db.journal import GENESIS, Chain, Entry, Head
from hub import journal_tail
from hub.journal_tail import JournalTail, TailHeader, read_tail, saved_tails, tail_file

HEADER = TailHeader(first=b"first")


def rows(count):
    chain = Chain(Head(0, GENESIS))
    for number in range(1, count + 1):
        chain.add(Entry(number, number, "A1", f"id{number}", "Event", b"{}"))
    return chain.rows


def begun(file, first):
    tail = JournalTail(file)
    tail.begin(HEADER, first, keep_saved=True)
    return tail


def test_a_torn_end_is_dropped_and_the_next_process_goes_on_from_it(tmp_path):
    file, written = tail_file(tmp_path, 3), rows(6)
    tail = begun(file, written[:2])
    tail.add(written[2:4], urgent=True)
    tail.save()
    file.write_bytes(file.read_bytes()[:-5])
    assert read_tail(file).rows == written[:2]
    tail = begun(file, written[1:5])
    tail.add(written[5:], urgent=False)
    tail.save()
    assert dict(saved_tails(tmp_path)) == {3: (HEADER, written)}
    assert file.stat().st_mode & 0o777 == 0o600


def test_only_the_rows_after_a_gap_are_used(tmp_path):
    file, written = tail_file(tmp_path, 1), rows(6)
    begun(file, written[:2])
    assert begun(file, written[4:]).read().rows == written[4:]


def test_a_large_file_loses_its_older_half(tmp_path, monkeypatch):
    monkeypatch.setattr(journal_tail, "MAX_BYTES", 500)
    file, written = tail_file(tmp_path, 1), rows(20)
    tail = begun(file, written[:1])
    tail.add(written[1:], urgent=True)
    tail.save()
    assert read_tail(file).rows == written[10:]


def test_rows_that_the_disk_refuses_wait_in_memory(tmp_path, caplog):
    file, written = tail_file(tmp_path, 1), rows(3)
    file.parent.touch()
    tail = begun(file, written[:1])
    tail.add(written[1:], urgent=True)
    tail.save()
    assert (tail.read().rows, caplog.text.count("was not saved")) == (written, 1)
    file.parent.unlink()
    tail.save()
    assert read_tail(file).rows == written


def test_a_file_of_something_else_is_no_tail(tmp_path):
    file = tail_file(tmp_path, 1)
    file.parent.mkdir()
    for content in (b"", b"\0" * 64, b"not a tail"):
        file.write_bytes(content)
        assert list(saved_tails(tmp_path)) == []
