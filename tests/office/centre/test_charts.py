"""The monthly chart's layout, and the sentence above it."""

import pytest

from office.centre.charts import BOTTOM, LABEL_HEIGHT, RIGHT, TOP, lay_out_trend
from office.centre.links import DESK
from office.centre.rules import Month
from tests.office.registers.desk import read


def trend_of(*counts: tuple[int, int]):
    return lay_out_trend([Month(2026, month, *count) for month, count in enumerate(counts, 1)])


def test_the_axis_begins_at_zero_and_equal_figures_keep_their_labels_apart():
    trend = trend_of((0, 60), (30, 30))
    assert list(trend.grid) == [0, 20, 40, 60]
    received, done = trend.lines.values()
    assert (received.points[0].y, done.points[0].y, done.points[1].x) == (BOTTOM, TOP, RIGHT)
    assert done.label_y - received.label_y == LABEL_HEIGHT
    assert trend_of() is None


@pytest.mark.parametrize(
    ("counts", "said"),
    [
        ([(1, 5), (4, 2), (3, 1)], "Received: 8. Done: 8. For 2 months running, fewer were done"),
        ([(4, 2), (1, 3)], "In 2/2026, more were done"),
        ([(2, 2)], "In 1/2026, as many were done"),
    ],
)
def test_the_sentence_counts_only_the_last_run_of_months(counts, said):
    assert said in trend_of(*counts).summary("en")


def test_an_empty_installation_draws_no_zeros(backoffice):
    assert "không có việc nào đang quá hạn" in read(backoffice.clerk, DESK)
    assert 'class="trend"' not in backoffice.clerk.page
