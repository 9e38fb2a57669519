"""One session, written in the ways that once were misread, always comes out the same."""

import pytest

from office.sessions.session.reading import Reading, read_session
from office.sessions.session.reading.headings import SCHEMA
from tests.office.sessions.session.reading.office_files import ROOT, asked, real, said
from tests.office.sessions.session.reading.trial_files_helpers import SAME
from tests.office.sessions.session.reading.typed import guests, schedule

pytestmark = pytest.mark.no_cover


def read(name: str) -> Reading:
    return read_session(real(f"{name}.xlsx", "trials/files"))


def gist(reading: Reading) -> tuple[object, ...]:
    plan = reading.plan
    delegates = sorted((it.name, it.role, it.birth_year) for it in plan.delegates)
    items = [(it.kind, it.parent) for it in plan.agenda]
    return delegates, items, schedule(reading), plan.session.start, plan.session.end


@pytest.mark.slow
@pytest.mark.parametrize("name", SAME.split())
def test_a_file_is_read_like_the_clean_one_without_a_question(name: str) -> None:
    reading = read(name)
    assert gist(reading) == gist(read("reference"))
    assert (reading.acceptable, asked(reading), len(reading.plan.delegates)) == (True, [], 6)
    assert len(guests(reading)) == (2 if "guests" in name else 0)


def test_an_inserted_item_stays_in_its_row() -> None:
    assert [it.label for it in read("inserted-item-numbered-last").plan.agenda] == list("12384567")


@pytest.mark.slow
def test_the_limits_are_those_of_the_manual() -> None:
    delegates, other = (SCHEMA.tables[it].most for it in ("delegates", "agenda"))
    manual = (ROOT / "docs/integrate/session-file.md").read_text(encoding="utf-8")
    assert f"at most {delegates:,} delegates and {other:,} rows" in manual
    assert said(read("1250-delegates")) == ["table_too_long"]
