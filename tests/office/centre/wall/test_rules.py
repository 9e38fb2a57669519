"""When the wall counts again, and how it draws."""

from hub.meeting.base import SECOND
from office.centre.wall.rules import LABEL, is_due, trend_of, where_of


def test_figures_are_taken_soon_after_a_change_but_not_during_a_vote_or_when_they_cost_much():
    def due(age: int, cost: int = 0, changed: bool = True, voting: bool = False) -> bool:
        return is_due(age * SECOND, cost * SECOND, changed, voting)

    assert (due(4), due(5), due(-1)) == (False, True, True)
    assert (due(59, changed=False), due(60, changed=False)) == (False, True)
    assert (due(899, voting=True), due(900, voting=True)) == (False, True)
    assert (due(59, cost=2), due(60, cost=2)) == (False, True)


def test_a_month_without_a_percentage_is_a_gap_and_names_do_not_overlap() -> None:
    grid, lines = trend_of({"a": [50, None, 100], "b": [60, 70, 99], "c": [None] * 3})
    assert (list(grid), list(lines)) == ([50, 75, 100], ["a", "b"])
    assert lines["a"].path == "M62 190M880 16"
    assert lines["b"].label - lines["a"].label == LABEL
    assert list(trend_of({"a": [49, 80]}).grid) == [0, 50, 100]


def test_the_list_beside_the_map_adds_up() -> None:
    counts = {1: 6, None: 5, 2: 4, 3: 3, 4: 3, 5: 2, 6: 1}
    assert where_of(counts) == ({1: 6, 2: 4, 3: 3, 4: 3}, [2, 1], 5)
