"""A file is replaced whole or not at all."""

import errno
import os
import stat

import pytest

from hub import atomic


@pytest.fixture
def file(tmp_path):
    (tmp_path / "file").write_bytes(b"old")
    return tmp_path / "file"


@pytest.fixture
def usual_umask():
    before = os.umask(0o022)
    yield
    os.umask(before)


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def mode_of(path):
    return stat.S_IMODE(path.stat().st_mode)


def full_disk(*_):
    raise OSError(errno.ENOSPC, "full")


def test_readers_see_the_old_content_until_the_block_ends(file):
    with atomic.writing(file) as stream:
        stream.write(b"new")
        stream.flush()
        assert file.read_bytes() == b"old"
    assert contents(file.parent) == {"file": b"new"}


@pytest.mark.parametrize("failure", [ValueError, KeyboardInterrupt])
def test_a_failure_midway_leaves_only_the_old_content(file, failure):
    def write_half():
        with atomic.writing(file) as stream:
            stream.write(b"half")
            raise failure

    with pytest.raises(failure):
        write_half()
    assert contents(file.parent) == {"file": b"old"}


@pytest.mark.parametrize("step", ["fsync", "replace"])
def test_a_failure_of_the_disk_leaves_only_the_old_content(file, monkeypatch, step):
    monkeypatch.setattr(os, step, full_disk)
    with pytest.raises(OSError, match="full"):
        atomic.write(file, b"new")
    assert contents(file.parent) == {"file": b"old"}


@pytest.mark.usefixtures("usual_umask")
def test_the_mode_holds_from_the_first_byte(file):
    with atomic.writing(file, mode=0o600):
        (temporary,) = file.parent.glob(".file.*")
        assert mode_of(temporary) == 0o600
    assert mode_of(file) == 0o600
    atomic.write(file, b"new")
    assert mode_of(file) == 0o644


@pytest.mark.usefixtures("usual_umask")
def test_a_named_temporary_file_takes_nothing_over_from_a_leftover(file):
    temporary = file.with_suffix(".new")
    temporary.write_bytes(b"left by a crash")
    with temporary.open("rb") as reader:
        with atomic.writing(file, mode=0o600, temporary=temporary) as stream:
            assert (mode_of(temporary), temporary.read_bytes()) == (0o600, b"")
            stream.write(b"key")
        assert reader.read() == b"left by a crash"
    assert contents(file.parent) == {"file": b"key"}


def test_of_two_writers_the_last_to_finish_wins_whole(file):
    with atomic.writing(file) as slow:
        slow.write(b"slow ")
        slow.flush()
        atomic.write(file, b"a quick writer")
        assert file.read_bytes() == b"a quick writer"
        slow.write(b"one")
    assert contents(file.parent) == {"file": b"slow one"}


@pytest.mark.parametrize(("sync", "expected"), [(True, [(6, b"old")]), (False, [])])
def test_all_content_is_synced_before_the_rename_or_none(file, monkeypatch, sync, expected):
    synced = []

    def fsync(descriptor):
        synced.append((os.fstat(descriptor).st_size, file.read_bytes()))

    monkeypatch.setattr(os, "fsync", fsync)
    atomic.write(file, b"longer", sync=sync)
    assert synced == expected


def test_a_folder_is_synced(tmp_path, monkeypatch):
    synced = []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append(os.fstat(descriptor).st_ino))
    atomic.sync_folder(tmp_path)
    assert synced == [tmp_path.stat().st_ino]
