"""Two delegates of one name are told apart, by the same words everywhere."""

import pytest
from msgspec.structs import replace

from hub.meeting.people import Group
from hub.meeting.personnel.sheet_setup import checked_line
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.sitting.membership import people_part
from hub.meeting.sitting.namesakes import apart
from hub.meeting.state.meeting import Meeting
from office.sessions.session.paper.sheets import PrintRequest, sheet
from office.text.official.document import Table
from tests.hub.meeting.sentences import START, Sitting85

NAME = "Nguyễn Văn Hòa"


def council(**second: str | None) -> Meeting:
    meeting = Sitting85().meeting
    one = replace(meeting.people["A7"], name=NAME, group="1", title="Bí thư", seat="B01")
    other = replace(one, **{"id": "A8", "seat": "B02", **second})
    groups = {n: Group(id=n, name=f"Tổ {n} - các xã ven biển") for n in "12"}
    return replace(meeting, people={**meeting.people, "A7": one, "A8": other}, groups=groups)


@pytest.mark.parametrize(
    ("second", "words"),
    [
        ({"group": "2", "title": "Giám đốc"}, ("Tổ 1", "Tổ 2")),
        ({"seat": None, "title": "Giám đốc"}, ("Bí thư", "Giám đốc")),
        ({"group": None, "title": "Giám đốc"}, ("B01", "B02")),
        ({"seat": None, "title": "Giám đốc Sở Nông nghiệp và Môi trường"}, ("A7", "A8")),
        ({"seat": None, "name": "NGUYỄN  Văn Hoà"}, ("A7", "A8")),
        ({"name": "Nguyễn Văn Hóa"}, (None, None)),
    ],
)
def test_by_the_first_thing_in_which_they_differ(
    second: dict[str, str | None], words: tuple[str, str]
) -> None:
    told = apart(council(**second))
    assert (told.get("A7"), told.get("A8")) == words


def test_screens_rolls_and_ballots_say_the_same() -> None:
    meeting, shown = council(), f"{NAME} (B02)"
    part = people_part(meeting)
    assert (part.people["A8"].name, (part.apart or {})["A8"]) == (NAME, "B02")
    roll = sheet(
        "named", PrintRequest(meeting=meeting, language="vi", now=START, digest="0" * 64, copies=1)
    )
    assert shown in [row[1] for one in roll.blocks if isinstance(one, Table) for row in one.rows]
    line = checked_line(meeting, SheetLine(name=NAME, person="A8"))
    assert line.name == checked_line(meeting, line).name == shown
