"""A secretary repeats a correction in the whole session, beside a colleague, and undoes it."""

import html
import re
from urllib.parse import urlencode

import pytest
from sqlalchemy import select

from office.decisions.record.transcripts.queries import Word, words_in
from office.decisions.record.transcripts.tables import transcripts
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.office.decisions.record.transcripts.heard import PAGE
from tests.office.decisions.record.transcripts.replacing.speeches import (
    FIRST,
    SECOND,
    texts,
    write_speeches,
)
from tests.office.forms import filled
from tests.office.secretariat import ONE, Secretariat, Visitor

pytestmark = pytest.mark.timeout(120)
REPLACE, UNDO = f"{PAGE}/replace", f"{PAGE}/replace/undo"


@pytest.fixture
def ids(office: Secretariat) -> list[str]:
    ids = write_speeches(office)
    office.hub.start()
    return ids


def preview(visitor: Visitor, old: str = "trưởng thông", new: str = "trưởng thôn") -> int:
    return visitor.open(f"{REPLACE}?{urlencode({'old': old, 'new': new})}").status_code


def values(visitor: Visitor, name: str) -> list[str]:
    return re.findall(rf'name="{name}" value="(\w+)"', visitor.page)


def undo(visitor: Visitor) -> None:
    visitor.open(REPLACE)
    visitor.follow(visitor.fill_in(UNDO, batch=values(visitor, "batch")[0]))


def save(visitor: Visitor, speech: str, fields: dict[str, str]) -> str:
    visitor.open(f"{PAGE}/{speech}")
    return visitor.follow(visitor.fill_in(f"{PAGE}/{speech}/save", **fields))


def words(office: Secretariat) -> list[Word]:
    with office.tables() as engine, engine.connect() as connection:
        return [word for speech in words_in(connection, 1).values() for word in speech]


def confirmers(office: Secretariat) -> list[str | None]:
    with office.tables() as engine, engine.connect() as connection:
        return list(connection.scalars(select(transcripts.c.confirmed_by).order_by("id")))


def test_a_correction_is_offered_applied_and_undone(office: Secretariat, ids: list[str]) -> None:
    clerk, chair = office.visitor(CLERK), office.visitor(CHAIR)
    chair.open(save(clerk, ids[0], {"text-1": "Mời trưởng thôn ký."}))
    assert REPLACE not in chair.page
    assert re.findall(r"“([^”]+)” is in (\d) more", clerk.page) == [
        ("trưởng thông", "3"),
        ("thông", "4"),
    ]
    before = words(office)
    clerk.open(html.unescape(re.findall(rf'"({REPLACE}\?old=[^"]+)"', clerk.page)[0]))
    shown, (first, _minister, last) = clerk.page, values(clerk, "place")
    for _ in range(2):
        clerk.page = shown
        clerk.follow(clerk.fill_in(REPLACE, act="replace", place=[first, last]))
        assert "Corrected 2 places" in clerk.page
    assert texts(office) == [
        "Mời trưởng thôn ký. Trưởng thôn, bí thư lo giao thông.",
        "Bộ trưởng thông báo cho trưởng thôn.",
    ]
    assert [(w.start, w.end) for w in words(office)] == [(w.start, w.end) for w in before]
    clerk.open(f"{ONE}/minutes")
    assert "cho trưởng thôn." in clerk.page
    search = "/office/search?q=cho+truong+thon"
    assert f"{PAGE}/{ids[1]}" in clerk.open(search).text
    undo(clerk)
    assert "Restored 2 places" in clerk.page
    assert words(office) == before
    assert f"{PAGE}/{ids[1]}" not in clerk.open(search).text


@pytest.mark.slow
def test_a_confirmed_text_changes_only_if_ticked(office: Secretariat, ids: list[str]) -> None:
    clerk = office.visitor(CLERK)
    preview(clerk)
    save(office.visitor(SECRETARY), ids[1], {"act": "confirm"})
    assert clerk.fill_in(REPLACE, act="replace").status_code == 422
    assert texts(office) == [FIRST, SECOND]
    clerk.follow(clerk.fill_in(REPLACE, act="replace"))
    assert texts(office) == [FIRST.replace("ưởng thông", "ưởng thôn"), SECOND]
    preview(clerk)
    assert "confirmed_place" not in filled(clerk.page, REPLACE)
    clerk.fill_in(REPLACE, act="replace", confirmed_place=values(clerk, "confirmed_place")[1])
    assert texts(office)[1] == "Bộ trưởng thông báo cho trưởng thôn."
    assert confirmers(office) == [None, CLERK]
    undo(clerk)
    assert (texts(office)[1], confirmers(office)) == (SECOND, [None, SECRETARY])


@pytest.mark.slow
def test_colleagues_do_not_overwrite_each_other(office: Secretariat, ids: list[str]) -> None:
    clerk, other, reader = map(office.visitor, (CLERK, SECRETARY, SECRETARY))
    preview(clerk)
    preview(other, new="trưởng xóm")
    reader.open(f"{PAGE}/{ids[0]}")
    clerk.follow(clerk.fill_in(REPLACE, act="replace"))
    assert other.fill_in(REPLACE, act="replace").status_code == 422
    stale = reader.page
    for fields in ({"act": "confirm"}, {"act": "again"}, {"text-1": "Mời trưởng thông."}):
        reader.page = stale
        assert reader.fill_in(f"{PAGE}/{ids[0]}/save", **fields).status_code == 422
    preview(other, "giao thông", "đường sá")
    other.follow(other.fill_in(REPLACE, act="replace"))
    assert other.fill_in(UNDO, batch=values(clerk, "batch")[0]).status_code == 422
    save(other, ids[0], {"text-1": "Xin mời trưởng bản ký."})
    save(other, ids[1], {"act": "confirm"})
    undo(clerk)
    assert "Restored 1 place." in clerk.page
    assert "Not restored: 3 places" in clerk.page
    assert texts(office) == [
        "Xin mời trưởng bản ký. Trưởng thông, bí thư lo đường sá.",
        SECOND.replace("thông", "thôn"),
    ]


@pytest.mark.slow
def test_unclear_input_changes_nothing(office: Secretariat, ids: list[str]) -> None:
    clerk = office.visitor(CLERK)
    assert preview(clerk, new=" ") == 422
    preview(clerk, "hông")
    assert "No place with “hông”" in clerk.page
    preview(clerk, "TRUONG THONG")
    assert len(values(clerk, "place")) == 4
    clerk.fill_in(REPLACE, act="replace")
    assert "tick at least one" in clerk.refusal()
    preview(clerk)
    clerk.follow(clerk.fill_in(REPLACE, act="replace", new="<b>xóm"))
    assert "<ins>&lt;b&gt;xóm</ins>" in clerk.page
    assert texts(office) == [FIRST, SECOND]
    assert 'name="at" value="5.0"' in clerk.open(f"{PAGE}/{ids[1]}?word=5").text
