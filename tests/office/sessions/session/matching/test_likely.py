"""An answer is chosen beforehand only where it can hardly hand a card to a stranger."""

import pytest

from hub.meeting.people import Person
from office.sessions.session.matching.rules import NEW, ExistingPerson, comparisons, doubts_about
from tests.hub.meeting.sentences import plan


def person(id: str, name: str, group: str) -> Person:
    return Person(id=id, name=f"Nguyễn Văn {name}", group=group, mandate=True)


@pytest.mark.parametrize(
    ("rows", "likely"),
    [
        ([("Cương", "T2")], [None]),
        ([("Cường", "T1")], ["A1"]),
        ([("Cường", "T2")], [None]),
        ([("Dương", "T1")], [None]),
        ([("Dương", "T2")], [NEW]),
        ([("Cương", "T2"), ("Cường", "T1")], [None, None]),
    ],
)
def test_the_likely_answer(rows: list[tuple[str, str]], likely: list[str | None]) -> None:
    known = [ExistingPerson(person("A1", "Cương", "T1"), "", True)]
    listed = plan(people=tuple(person(f"N{at}", *row) for at, row in enumerate(rows)))
    assert [doubt.likely for doubt in doubts_about(listed, known)] == likely
    assert comparisons(listed, known) == len(rows)
