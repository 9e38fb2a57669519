"""Whatever happens to the child process, the caller gets a result or a sentence."""

import os
import time
from concurrent.futures import ThreadPoolExecutor
from threading import BoundedSemaphore

import pytest

from office.kit.tabular import limits
from office.kit.tabular.formats import open_file
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.problems import Unreadable
from tests.office.kit.tabular.formats.made import saved


@pytest.fixture(scope="module")
def forked_readers():
    """Here the child is started as the product starts it."""


def test_a_worker_thread_gets_the_result() -> None:
    data = saved("workbook.xls")
    with ThreadPoolExecutor() as workers:
        assert workers.submit(lambda: read_in_child(open_file, data)).result() == open_file(data)


def test_the_child_gives_way_to_the_hall() -> None:
    assert read_in_child(os.nice, 0) == min(19, os.nice(0) + 10)


@pytest.mark.slow
def test_a_refusal_is_passed_on_with_its_values() -> None:
    with pytest.raises(Unreadable, match="file_too_big") as refused:
        read_in_child(open_file, bytes(limits.FILE_LIMIT + 1))
    assert refused.value.problem.values == {"limit": limits.FILE_LIMIT // limits.MB}


def test_memory_is_bounded() -> None:
    with pytest.raises(Unreadable, match="file_memory"):
        read_in_child(os.urandom, limits.MEMORY_LIMIT)


@pytest.mark.slow
def test_time_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "SECONDS_LIMIT", 1)
    with pytest.raises(Unreadable, match="file_too_slow"):
        read_in_child(time.sleep, 600)


def test_a_fault_is_logged_without_the_content(capfd: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(Unreadable, match="file_crashed"):
        read_in_child(float, "Nguyen Van An")
    logged = capfd.readouterr().err
    assert "ValueError" in logged
    assert "Nguyen" not in logged


def test_a_crash_frees_its_place_and_none_reads_without_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    places = BoundedSemaphore(1)
    monkeypatch.setattr("office.kit.tabular.isolation._readers", places)
    monkeypatch.setattr(limits, "WAIT_SECONDS_LIMIT", 0)
    with pytest.raises(Unreadable, match="file_crashed"):
        read_in_child(os._exit, 9)
    assert places.acquire(blocking=False)
    with pytest.raises(Unreadable, match="file_busy"):
        read_in_child(os.getpid)
