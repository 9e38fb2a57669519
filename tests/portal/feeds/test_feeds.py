"""What a feed reader and a calendar make of the portal's files as things change."""

from datetime import UTC, date, datetime, timedelta
from io import BytesIO

import feedparser
import pytest
import vobject
from msgspec.structs import replace

from office.council.places.tables import communes
from office.decisions.record.life.tables import entered, links
from office.kit.derived_columns import derived_values, empty_text_values
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from office.public.publishing.meetings.public import MEETINGS, Meeting
from office.public.publishing.sessions.public import SESSIONS
from tests.office.oversight.ledger import hall
from tests.office.public.publishing.published import published
from tests.portal import outcomes
from tests.portal.opendata.helpers import publish
from tests.portal.opendata.judges import assert_readable
from tests.portal.resolutions.resolutions_helpers import KEY, issue


def entries(public, path: str) -> list:
    return feedparser.parse(
        BytesIO(public.guest().browser.get(path).raise_for_status().content)
    ).entries


def events(public, path: str) -> list:
    return vobject.readOne(public.guest().browser.get(path).text).contents.get("vevent", [])


def commune(public, **values: object) -> int:
    row = empty_text_values(communes) | {"kind": "commune", "first_day": None} | values
    with public.street.change() as tx:
        return tx.insert(communes, **row | derived_values(communes, row))


def test_a_moved_sitting_stays_the_same_event(public) -> None:
    session = published(public.street.house)
    before = events(public, "/feeds/sittings.ics")[0]
    moved = replace(session.sittings[0], starts="2026-12-09T08:00", ends="2026-12-09T11:30")
    publish(public, SESSIONS, "1", replace(session, sittings=(moved,)))
    [after] = events(public, "/feeds/sittings.ics")
    assert (after.uid.value, after.sequence.value) == (before.uid.value, "2")
    assert after.dtstart.value == datetime(2026, 12, 9, 1, tzinfo=UTC)
    linked = {it.link for it in entries(public, "/feeds/sessions.atom")}
    assert linked == {public.origin + it.path for it in (session, *session.votes)}
    publish(public, SESSIONS, "1", replace(session, sittings=()))
    assert [it.dtstart.value for it in events(public, "/feeds/sittings.ics")] == [date(2026, 12, 8)]


def test_the_calendar_names_a_closed_sitting_only_as_closed(public) -> None:
    session = published(public.street.house)
    first = replace(session.sittings[0], title="Phiên khai mạc", closed=False)
    closed = replace(first, id="B9", title="Kho đạn", closed=True)
    publish(public, SESSIONS, "1", replace(session, sittings=(first, closed)))
    titles = " ".join(event.summary.value for event in events(public, "/feeds/sittings.ics"))
    assert [it in titles for it in ("Phiên khai mạc", "Họp kín", "Kho đạn")] == [True, True, False]


@pytest.mark.both_databases
def test_a_merged_commune_hears_of_its_successor_and_of_a_cancellation(public) -> None:
    street, new = public.street, commune(public, name="Phúc Lĩnh")
    old = commune(public, name="Phúc Hạ", last_day=date(2025, 6, 30), successor=new)
    meeting = Meeting(
        key="a", kind="voters", title="Tiếp xúc; cử tri", day=street.today + timedelta(days=3),
        starts="14:00", venue="Nhà văn hóa", place="xã Phúc Lĩnh",
    )  # fmt: skip
    publish(public, MEETINGS, "a", meeting)
    publish(public, MEETINGS, "b", replace(meeting, key="b", place="xã Khác"))
    [first] = entries(public, f"/feeds/places/{old}.atom")
    publish(public, MEETINGS, "a", replace(meeting, cancelled=True))
    [second] = entries(public, f"/feeds/places/{new}.atom")
    assert (second.title, second.id != first.id) == (f"Đã hủy · {meeting.title}", True)
    [event] = events(public, f"/feeds/places/{old}.ics")
    assert (event.summary.value, event.status.value) == (meeting.title, "CANCELLED")
    assert len(events(public, "/feeds/meetings.ics")) == 2
    street.routed(commune=new, at=None)
    street.reported(commune=new, at=None)
    assert len(entries(public, f"/feeds/places/{new}.atom")) == 2
    assert public.guest().browser.get("/feeds/places/x.atom").status_code == 404


@pytest.mark.slow
def test_a_resolution_is_news_again_when_it_is_replaced(public) -> None:
    street, browser = public.street, public.guest().browser
    issue(street, "a", "Về đê điều")
    assert entries(public, "/feeds/resolutions.atom") == []
    outcomes.publish(public, "resolutions", KEY)
    [first] = entries(public, "/feeds/resolutions.atom")
    assert_readable("act.xml", browser.get(f"/data/resolutions/{KEY}.xml").content)
    day = street.pass_days(2)
    assert entries(public, "/feeds/resolutions.atom") == [first]
    with street.change() as tx:
        made = tx.insert(entered, title="Học phí", notation="07/NQ-HĐND", day=day)
        tx.insert(links, resolution=f"n{made}", kind="replaces", notation="01/NQ-HĐND", year=2025)
    [second] = entries(public, "/feeds/resolutions.atom")
    assert (second.id != first.id, second.updated[:10]) == (True, str(day))
    [record] = browser.get("/data/resolutions.json").json()
    assert (record["force"], record["articles"][0]["number"]) == ("replaced", "Điều 1.")


def test_a_promise_is_overdue_from_the_day_after_its_deadline_until_it_is_kept(public) -> None:
    street, house = public.street, public.street.house
    hall.hold(house.doors.engine)
    follow(house.office, house.doors.settings)
    [(id,)] = house.rows(promises, "id")
    with street.change() as tx:
        tx.connection.execute(promises.update().values(due=street.today))
    task = outcomes.give(public, f"promise:{id}", "Đắp kè")
    outcomes.publish(public, "promises", id.replace(":", "-"))
    assert entries(public, "/feeds/overdue.atom") == []
    street.pass_days(1)
    assert "sông Trầm" in entries(public, "/feeds/overdue.atom")[0].title
    street.judge(street.report(task))
    assert entries(public, "/feeds/overdue.atom") == []
    assert entries(public, "/feeds/promises.atom")[0].id.endswith("#kept")
    [record] = public.guest().browser.get("/data/promises.json").json()
    assert (record["outcome"], record["days_late"]) == ("late", 1)
