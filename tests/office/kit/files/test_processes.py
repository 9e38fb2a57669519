"""Real hubs and workers, killed in the middle of an upload."""

import os
import signal
import time
from contextlib import ExitStack, closing, suppress
from pathlib import Path

import pytest

from hub.auth.service import Door
from tests.hub.served import a_hub
from tests.office.kit.files.sending import GUEST, PDF, add_guest, announce, patch, upload
from tests.office.secretariat import Visitor
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(180)]


def until(true):
    deadline = time.monotonic() + PATIENCE
    while not true():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def is_worker(pid):
    with suppress(OSError):
        return b"\0work\0" in Path(f"/proc/{pid}/cmdline").read_bytes()
    return False


def workers(hub):
    children = Path(f"/proc/{hub.process.pid}/task/{hub.process.pid}/children").read_text()
    return [int(pid) for pid in children.split() if is_worker(pid)]


@pytest.fixture
def two_hubs(tmp_path, postgres, bundled):
    shared = {"DATABASE_URL": postgres.new_database("files"), "NGHITRUONG_DOORS_KEY": "ab" * 32}
    with ExitStack() as stack:
        # Not forked: these hubs start their workers as the product does.
        first, second = (stack.enter_context(a_hub(tmp_path / n, **shared)) for n in "ab")
        first.prepare()
        here, there = Visitor(first.start().url), Visitor(second.start().url)
        cookies = first.cookies("C1", Door.DESK)
        for visitor in (here, there):
            stack.enter_context(closing(visitor.browser)).cookies.update(cookies)
        yield first, second, here, there


def test_another_hub_goes_on_with_an_upload_and_keeps_its_worker(two_hubs):
    first, second, here, there = two_hubs
    add_guest(here)
    address = announce(here, len(PDF)).headers["location"]
    patch(here, address, 0, PDF[:100])
    first.kill()
    assert not workers(second)
    patch(there, address, 100, PDF[100:])
    until(lambda: "Done at" in there.open("/office/jobs").text)
    assert there.open(f"{GUEST}/files/1").content == PDF

    (worker,) = workers(second)
    assert os.getpriority(os.PRIO_PROCESS, worker) == min(19, os.nice(0) + 10)
    os.kill(worker, signal.SIGKILL)
    upload(there, name="lần hai.pdf")
    until(lambda: there.open(f"{GUEST}/files/2").content == PDF)
    (worker,) = workers(second)
    second.kill()
    until(lambda: not is_worker(worker))
