"""The monthly chart's layout, and the sentence above it."""

import pytest

from hub.auth.service import Door
from office.oversight.centre.charts import BOTTOM, LABEL_HEIGHT, RIGHT, TOP, lay_out_trend
from office.oversight.centre.links import DESK
from office.oversight.centre.rules import Month
from tests.hub.auth.hall import ADMIN
from tests.office.council.maps.province import add_communes
from tests.office.papers.registers.desk import read

NOTHING_OVERDUE = "Không có việc nào quá hạn"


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
    assert NOTHING_OVERDUE in read(backoffice.clerk, DESK)
    assert 'class="trend"' not in backoffice.clerk.page


def test_nothing_overdue_names_what_was_counted_and_goes_with_the_first_late_case(street):
    (home,) = add_communes(street, "Ưu Lộc")
    street.routed(commune=home)
    clerk = street.house.signed_in(ADMIN, Door.DESK)
    assert "kiến nghị cử tri, đơn thư công dân, nhiệm vụ được giao" in read(clerk, DESK)
    of_commune = read(clerk, f"{DESK}?scope=commune:{home}")
    assert "trong các loại: phản ánh hiện trường, kiến nghị cử tri. Các loại" in of_commune
    street.pass_days(70)
    assert NOTHING_OVERDUE not in read(street.house.signed_in(ADMIN, Door.DESK), DESK)
