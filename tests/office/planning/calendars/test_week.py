"""Lines added by hand, other slices' entries, and the way to the portal."""

import re
from datetime import date

import pytest

from db.engine import write
from hub.auth.service import Door
from office.planning.calendars.paths import LINES, PATH
from office.planning.calendars.tables import manual_entries
from office.public.publishing.weeks.public import weeks
from office.text.official.files import read_blocks
from tests.hub.auth.hall import CLERK, HA

WEEK = f"{PATH}/week?day=2090-01-02"
EDITION = "/office/publishing/editions/weeks/2090-01-02"
NEW = f"{LINES}/new"


def submit(backoffice, path: str, **fields: str) -> int:
    backoffice.clerk.open(path.replace("/week?", "?"))
    fields |= dict(re.findall(r'form="publish" name="(seen)" value="(\w+)"', backoffice.clerk.page))
    return backoffice.clerk.fill_in(path, **fields).status_code


def public_titles(backoffice) -> list[str]:
    with backoffice.office.connect() as connection:
        return [line.title for week in weeks(connection, 2**62) for line in week.lines]


@pytest.mark.both_databases
def test_a_line_is_public_from_its_review_until_it_is_taken_back(backoffice) -> None:
    for title in ("Giao ban", "Tập huấn"):
        assert submit(backoffice, NEW, title=title, day="3/1/2090", starts="8h") == 303
    submit(backoffice, WEEK, **{"line-1": "portal"})
    assert public_titles(backoffice) == []
    assert submit(backoffice, EDITION) == 303
    assert public_titles(backoffice) == ["Giao ban"]
    for audience in ("council", "portal"):
        submit(backoffice, WEEK, **{"line-1": audience})
        assert public_titles(backoffice) == []


def marks(backoffice) -> list[tuple[str, bool]]:
    with backoffice.office.connect() as connection:
        return [
            (it.title, bool(it.moved)) for week in weeks(connection, 2**62) for it in week.lines
        ]


@pytest.mark.both_databases
def test_a_published_line_is_marked_when_moved_and_goes_when_retitled(backoffice) -> None:
    submit(backoffice, NEW, title="Giao ban", day="3/1/2090", starts="8h")
    submit(backoffice, WEEK, **{"line-1": "portal"})
    submit(backoffice, EDITION)
    for values, expected in (
        ({"starts": "09:00"}, [("Giao ban", True)]),
        ({"starts": "08:00", "note": "Mang sổ"}, [("Giao ban", False)]),
        ({"day": date(2090, 1, 4)}, [("Giao ban", True)]),
        ({"day": date(2090, 1, 3), "place": "Phòng 2"}, [("Giao ban", True)]),
        ({"title": "Họp kín"}, []),
    ):
        with write(backoffice.office) as connection:
            connection.execute(manual_entries.update().values(values))
        assert marks(backoffice) == expected


@pytest.mark.slow
def test_a_reworded_line_never_reaches_more_people(backoffice) -> None:
    clerk = backoffice.clerk
    for title in ("Một", "Hai", "Ba"):
        submit(backoffice, NEW, title=title, day="3/1/2090", starts="14h", note="Mang hồ sơ")
    submit(backoffice, WEEK, **{"line-1": "portal", "line-2": "private", "line-3": "portal"})
    assert "1 tuần chờ duyệt" in clerk.open("/office").text
    submit(backoffice, EDITION)
    for line in (1, 2):
        submit(backoffice, f"{LINES}/{line}", title=f"Sửa {line}")
    assert "không còn đúng" in clerk.open("/office").text
    submit(backoffice, EDITION)
    assert public_titles(backoffice) == ["Ba"]
    assert "Mang hồ sơ" not in clerk.open(EDITION).text
    docx = clerk.browser.get(f"{PATH}/week/file?day=2090-01-02&format=docx").content
    paper = str(read_blocks(docx))
    assert "Sửa 1 (Mang hồ sơ)" in paper
    assert "Sửa 2" not in paper
    clerk.open(f"{LINES}/3")
    clerk.fill_in(f"{LINES}/3/remove")
    assert public_titles(backoffice) == []


@pytest.mark.slow
def test_impossible_times_are_refused(backoffice) -> None:
    for wrong in (
        {"ends": "9h"},
        {"starts": "9h", "ends": "8h"},
        {"last_day": "2/1/2090"},
        {"starts": "x", "ends": "8h"},
    ):
        assert submit(backoffice, NEW, title="Họp", day="3/1/2090", **wrong) == 400
    for day in ("9999-12-31", "0001-01-01", "x"):
        assert backoffice.clerk.open(f"{PATH}?day={day}").status_code == 200


def test_two_editors_of_a_line_keep_each_others_people(backoffice) -> None:
    backoffice.committee(*(people := (CLERK, HA)))
    submit(backoffice, NEW, title="Giao ban", day="3/1/2090", people=[people[0]])
    first, second = backoffice.clerk, backoffice.signed_in(CLERK, Door.DESK)
    for editor in (first, second):
        editor.open(f"{LINES}/1")
    first.fill_in(f"{LINES}/1", people=list(people))
    assert second.fill_in(f"{LINES}/1", people=[], day="32/1").status_code == 400
    assert re.findall(r'name="people" value="(\w+)" checked', second.page) == [HA]
    second.fill_in(f"{LINES}/1", people=[HA], day="3/1/2090", place="Phòng 2")
    assert backoffice.rows(manual_entries, "people", "place") == [([HA], "Phòng 2")]


def test_a_line_typed_again_is_added_only_when_confirmed(backoffice) -> None:
    clerk = backoffice.clerk
    assert submit(backoffice, NEW, title="Họp Hòa giải", day="3/1/2090") == 303
    assert submit(backoffice, NEW, title="Họp Hòa giải", day="4/1/2090") == 303
    assert submit(backoffice, NEW, title="họp hoà giải.", day="03/01/2090") == 409
    assert len(backoffice.rows(manual_entries, "id")) == 2
    assert clerk.fill_in(NEW, _another="yes").status_code == 303
    assert backoffice.rows(manual_entries, "title")[2:] == [("họp hoà giải.",)]
