"""Long work is split by count and by time, and loses no item."""

from itertools import count

import pytest

from office.kit import batching as module
from office.kit.batching import in_batches


def test_a_batch_ends_after_a_hundred_items(monkeypatch):
    monkeypatch.setattr(module, "monotonic", lambda: 0)
    assert [len(list(batch)) for batch in in_batches(range(250))] == [100, 100, 50]
    assert list(in_batches([])) == []


@pytest.mark.parametrize(
    ("seconds", "expected"), [(0.1, ["abc", "def", "g"]), (5, list("abcdefg"))]
)
def test_slow_items_make_shorter_batches(monkeypatch, seconds, expected):
    monkeypatch.setattr(module, "monotonic", count(0, seconds).__next__)
    assert ["".join(batch) for batch in in_batches("abcdefg")] == expected


def test_an_unread_batch_is_an_error_and_no_endless_loop():
    with pytest.raises(RuntimeError, match="not read"):
        list(in_batches("ab"))
