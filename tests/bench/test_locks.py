"""The bench of write transactions, in small."""

import pytest

from bench import locks

pytestmark = [pytest.mark.long, pytest.mark.timeout(900), pytest.mark.no_cover]


def test_the_longest_hold_is_the_longest_of_all_kinds(tmp_path):
    figures = locks.measure(tmp_path, quick=True)
    kinds = ("publishing", "erasing", "reminding", "long_act", "repealing_act", "importing")
    holds = [figures[f"{kind}_ms"] for kind in kinds]
    assert 0 < min(holds) <= max(holds) <= figures["longest_hold_ms"]
