"""When the wall counts again, and how it draws."""

from hub.meeting.base import SECOND
from office.oversight.centre.wall.rules import owed_after, wait_for, where_of


def test_figures_are_taken_soon_after_a_change_but_not_during_a_vote_or_when_they_cost_much():
    def due(age: int, cost: int = 0, changed: bool = True, voting: bool = False) -> bool:
        return not wait_for(age * SECOND, owed_after(0, 0, cost * SECOND), changed, voting)

    assert (due(1), due(2), due(-1)) == (False, True, True)
    assert (due(59, changed=False), due(60, changed=False)) == (False, True)
    assert (due(899, voting=True), due(900, voting=True)) == (False, True)
    assert (due(2, cost=2), due(59, cost=6), due(60, cost=6)) == (True, False, True)


def test_an_hour_of_changes_gets_a_thirtieth_of_the_time_and_the_reserve() -> None:
    spent = passed = owed = 0
    while (passed := passed + (age := wait_for(0, owed, True, False))) < 3600 * SECOND:
        spent, owed = spent + 1, owed_after(age, owed, SECOND)
    assert 120 <= spent <= 125


def test_the_list_beside_the_map_adds_up() -> None:
    counts = {1: 6, None: 5, 2: 4, 3: 3, 4: 3, 5: 2, 6: 1}
    assert where_of(counts) == ({1: 6, 2: 4, 3: 3, 4: 3}, [2, 1], 5)
