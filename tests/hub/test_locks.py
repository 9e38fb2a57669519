"""File locks exclude whom they should, and end with their holder."""

import fcntl
import os
import subprocess
import sys
import time
from threading import Event, Thread, Timer

import pytest

from hub.locks import folder_lock, open_locked, try_lock, try_lock_byte, wait_for_lock

TRY_BYTES = """
import sys
from hub.locks import try_lock_byte
print([try_lock_byte(int(sys.argv[1]), byte) for byte in (0, 1)])
"""


@pytest.fixture
def file(tmp_path):
    (tmp_path / "lock").write_bytes(b"kept")
    return tmp_path / "lock"


def is_free(path):
    descriptor = os.open(path, os.O_RDONLY)
    try:
        return try_lock(descriptor)
    finally:
        os.close(descriptor)


@pytest.mark.parametrize(
    ("held", "shared", "granted"),
    [
        (fcntl.LOCK_SH, True, True),
        (fcntl.LOCK_SH, False, False),
        (fcntl.LOCK_EX, True, False),
        (fcntl.LOCK_EX, False, False),
    ],
)
def test_only_shared_locks_go_together(file, held, shared, granted):
    with file.open("rb") as first, file.open("rb") as second:
        fcntl.flock(first, held)
        assert try_lock(second.fileno(), shared=shared) is granted
        assert wait_for_lock(second.fileno(), 0, poll_seconds=0, shared=shared) is granted


def test_waiting_ends_at_the_deadline_or_when_the_holder_leaves(file):
    with open_locked(file) as holder, file.open("rb") as waiter:
        started = time.monotonic()
        assert not wait_for_lock(waiter.fileno(), 0.05, poll_seconds=0.01)
        assert time.monotonic() - started >= 0.05
        Timer(0.05, holder.close).start()
        assert wait_for_lock(waiter.fileno(), 30, poll_seconds=0.01)
        assert not is_free(file)


def test_a_locked_file_is_refused_until_it_is_closed(file):
    with open_locked(file), pytest.raises(BlockingIOError):
        open_locked(file)
    assert is_free(file)
    assert file.read_bytes() == b"kept"


@pytest.mark.parametrize("is_given", [True, False])
def test_a_child_keeps_a_lock_only_if_it_is_given_the_file(tmp_path, is_given):
    file = tmp_path / "new"
    with open_locked(file) as held:
        output = held if is_given else None
        child = subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=output)
    with child:
        assert is_free(file) is not is_given
    assert is_free(file)


def test_a_folder_is_created_and_the_next_thread_waits_for_it(tmp_path):
    folder, entered = tmp_path / "new" / "folder", Event()

    def enter():
        with folder_lock(folder):
            entered.set()

    with folder_lock(folder):
        (thread := Thread(target=enter)).start()
        assert not entered.wait(0.1)
    thread.join()
    assert entered.is_set()
    assert is_free(folder)


def test_a_locked_byte_excludes_even_a_child_and_leaves_the_next_byte_free(file):
    with file.open("r+b") as held:
        assert try_lock_byte(held.fileno(), 0)
        command = [sys.executable, "-c", TRY_BYTES, str(held.fileno())]
        answer = subprocess.check_output(command, pass_fds=[held.fileno()], text=True)
    assert answer == "[False, True]\n"
