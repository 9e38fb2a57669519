"""What a feed reader and a calendar make of the portal's files as things change."""

from datetime import UTC, date, datetime, timedelta
from io import BytesIO

import feedparser
import vobject
from msgspec.structs import replace

from office.places.tables import communes
from office.publishing.meetings.public import MEETINGS, Meeting
from office.publishing.sessions.public import SESSIONS
from tests.office.publishing.published import published
from tests.portal.opendata.test_files import publish


def entries(public, path: str) -> list:
    return feedparser.parse(
        BytesIO(public.guest().browser.get(path).raise_for_status().content)
    ).entries


def events(public, path: str) -> list:
    return vobject.readOne(public.guest().browser.get(path).text).contents.get("vevent", [])


def test_a_moved_sitting_stays_the_same_event(public) -> None:
    session = published(public.street.house)
    before = events(public, "/feeds/sittings.ics")[0]
    moved = replace(session.sittings[0], starts="2026-12-09T08:00", ends="2026-12-09T11:30")
    publish(public, SESSIONS, "1", replace(session, sittings=(moved,)))
    [after] = events(public, "/feeds/sittings.ics")
    assert (after.uid.value, after.sequence.value) == (before.uid.value, "2")
    assert after.dtstart.value == datetime(2026, 12, 9, 1, tzinfo=UTC)
    links = {it.link for it in entries(public, "/feeds/sessions.atom")}
    assert links == {public.origin + it.path for it in (session, *session.votes)}
    publish(public, SESSIONS, "1", replace(session, sittings=()))
    assert [it.dtstart.value for it in events(public, "/feeds/sittings.ics")] == [date(2026, 12, 8)]


def test_a_merged_commune_hears_of_its_successor_and_of_a_cancellation(public) -> None:
    street, same = public.street, {"kind": "commune", "district": "", "group_name": ""}
    with street.change() as c:
        new = c.insert(communes, name="Phúc Lĩnh", **same)
        old = c.insert(communes, name="Phúc Hạ", last_day=date(2025, 6, 30), successor=new, **same)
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
