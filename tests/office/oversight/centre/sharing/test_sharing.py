"""A commune shares the totals that it chooses, and its province shows no more than those."""

import re
from datetime import date

import pytest
from msgspec.structs import replace
from sqlalchemy import create_engine, literal, null, select

from db.engine import write
from hub.auth.service import Door
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from office.kit.council.store import load_profile
from office.kit.jobs import enqueue
from office.oversight.centre.communes import row_of
from office.oversight.centre.links import COMMUNES
from office.oversight.centre.sharing.counting import count_totals
from office.oversight.centre.sharing.operations import SEND
from office.oversight.centre.sharing.views import PATH
from office.papers.exchange.edxml.messages import Organ
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.levels import Relation
from office.papers.exchange.tables import inbox, listed
from office.planning.convening.rules import events_of
from tests.hub.auth.hall import ADMIN
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.office.papers.exchange.province import PROVINCE, STRANGER, TAN_PHU, province

__all__ = ["province"]
UNSHARED = "Không chia sẻ"
OPENING = (
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
)


@pytest.fixture
def both(province):
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    assert "centre" in load_profile(commune.office).modules_off
    commune.add_petition()
    return upper, commune


def choose(commune, *names: str, **more: str) -> str:
    head = commune.signed_in(ADMIN, Door.DESK)
    head.open(PATH)
    head.follow(head.fill_in(PATH, total=list(names), **more))
    commune.round()
    return head.text()


def next_day(commune) -> None:
    with write(commune.office) as connection:
        enqueue(connection, SEND)
    commune.work()
    commune.round()


def table(upper) -> dict[str, list[str]]:
    upper.round()
    upper.clerk.open(COMMUNES)
    rows = re.findall(r"<tr>(.*?)</tr>", upper.clerk.page.split('id="communes"')[1], re.S)[1:]
    cells = (re.findall(r"<t[hd].*?</t[hd]>", row, re.S) for row in rows)
    lines = ([" ".join(re.sub("<.*?>", " ", it).split()) for it in row] for row in cells)
    return {line[0]: line[1:5] for line in lines}


@pytest.mark.slow
def test_nothing_is_sent_without_consent_or_without_a_change(both):
    upper, commune = both
    next_day(commune)
    choose(commune)
    assert upper.take_post() == []
    choose(commune, "petitions")
    next_day(commune)
    commune.issue("về ngân sách")  # a total that is not shared
    next_day(commune)
    assert len(upper.take_post()) == 1
    commune.add_petition()
    next_day(commune)
    assert table(upper)["Xã Tân Phú"] == [UNSHARED, UNSHARED, "2", UNSHARED]


@pytest.mark.both_databases
def test_what_is_not_shared_is_not_zero_and_a_withdrawal_clears_all(both):
    upper, commune = both
    commune.issue("về ngân sách")
    assert "Đang chia sẻ 3 trong 4" in choose(commune, "resolutions", "petitions", "overdue")
    (shared,) = upper.take_post()
    upper.get(shared)
    of_one = "của 1 trong 2 đơn vị"
    assert table(upper) == {
        "Tổng": ["– của 0 trong 2 đơn vị", f"1 {of_one}", f"1 {of_one}", f"0 {of_one}"],
        "Phường An Hòa": [UNSHARED] * 4,
        "Xã Tân Phú": [UNSHARED, "1", "1", "0"],
    }
    choose(commune, "petitions", withdraw="all")
    upper.round()
    upper.get(shared + b"\n")  # a late copy
    assert table(upper)["Xã Tân Phú"] == [UNSHARED] * 4
    assert upper.rows(inbox, "raw") == [(None,)] * 3


@pytest.mark.slow
def test_totals_of_a_stranger_wait_for_the_clerk(both, monkeypatch):
    monkeypatch.setattr("office.papers.exchange.packages.is_stamped", lambda *_: False)
    upper, commune = both
    choose(commune, "petitions")
    (shared,) = map(read, upper.take_post())
    upper.get(serialize_message(replace(shared, sender=Organ(STRANGER.code, STRANGER.name))))
    assert upper.rows(inbox, "state") == [("waiting",)]


def test_last_years_totals_are_not_this_years():
    counts = {"sessions": literal(4), "resolutions": null(), "petitions": literal(0)}
    columns = counts | {"overdue": literal(2), "day": literal(date(2026, 12, 31))}
    engine = create_engine("sqlite://")
    with engine.connect() as connection:
        row = connection.execute(select(*(it.label(name) for name, it in columns.items()))).one()
    engine.dispose()
    assert row_of("", row, 2026).counts == {"sessions": 4, "petitions": 0, "overdue": 2}
    assert row_of("", row, 2027)[2:] == ({"overdue": 2}, {"sessions", "petitions"})


@pytest.mark.parametrize(("script", "held"), [((), 0), (OPENING, 1)])
def test_a_session_counts_in_its_year_once_it_has_opened(office, script, held):
    office.hub.prepare(None, *script)
    day = events_of(office.meeting())[0].day
    settings = office.hub.doors.settings
    with office.tables() as tables:
        assert count_totals(tables, settings, day)["sessions"] == held
        assert count_totals(tables, settings, date(day.year + 1, 1, 1))["sessions"] == 0


@pytest.mark.slow
def test_sharing_is_called_off_only_once_the_withdrawal_has_left(both):
    upper, commune = both
    off, kept = "Không chia sẻ số liệu nào", "cấp tỉnh có thể vẫn hiện số liệu"
    assert off in choose(commune)
    assert off not in choose(commune, "petitions")
    head = commune.signed_in(ADMIN, Door.DESK)
    head.open(PATH)
    head.follow(head.fill_in(PATH, withdraw="all"))
    assert table(upper)["Xã Tân Phú"][2] == "1"
    assert (off in head.text(), kept in head.text()) == (False, True)
    commune.round()
    assert off in head.open(PATH).text
    choose(commune, "petitions")
    with write(commune.office) as connection:
        connection.execute(listed.update().values(relation=Relation.COMMUNE))
    assert (off in head.open(PATH).text, kept in head.text()) == (False, True)
