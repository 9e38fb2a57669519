"""The bench of verifiable votes, in small."""

import pytest

from bench import verifiable

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("bundled")]


def test_a_vote_is_timed_from_its_opening_to_its_count(tmp_path):
    figures = verifiable.measure(tmp_path, quick=True)["choices_85"]
    assert 0 < figures["press_ms"] < figures["checked_ms"]
    assert min(figures["tracker_ms"], figures["last_key_ms"]) > 0
