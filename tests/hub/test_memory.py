"""Garbage that holds much memory is collected, although it consists of few objects."""

import gc
import weakref

import pytest

from hub import memory


class Document:
    def __init__(self, size):
        self.content = b"x" * size
        self.root = self


@pytest.fixture(autouse=True)
def _no_automatic_collection():
    gc.disable()
    yield
    gc.enable()


def test_a_large_cycle_is_collected_and_its_memory_returned():
    memory.release_free_memory()  # or the document may fit into what earlier tests have freed
    collector = memory.GrowthCollector()
    size = 64 << 20
    document = weakref.ref(Document(size))
    grown = memory.resident_bytes()
    collector.collect_if_grown()
    assert document() is None
    assert memory.resident_bytes() < grown - size / 2


def test_a_process_that_has_not_grown_spends_no_time_on_collecting(monkeypatch):
    monkeypatch.setattr(memory, "resident_bytes", lambda: 100 << 20)
    collector = memory.GrowthCollector()
    document = weakref.ref(Document(1))
    collector.collect_if_grown()
    assert document() is not None
