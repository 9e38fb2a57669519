"""The delay releases nothing that became private, the portal nothing that no hub vouches for."""

import time
from itertools import product
from unittest.mock import Mock

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import ItemStarted
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from media.broadcast.segments import Segment
from nghitruong.app.broadcast_run import BroadcastRun
from portal.broadcast.seats import BURST, IDLE_SECONDS, Seats
from portal.broadcast.storage import KEPT, LEASE_SECONDS, MODES, Listing, Shelf
from tests.hub.meeting.sentences import CHAIR, Sitting85

SEGMENT = Segment(b"video", b"audio", 5, heard=True, seen=True)


def opened() -> Sitting85:
    return Sitting85().when(CHAIR, OpenSitting(sitting="B1"))


def test_a_segment_waits_for_the_delay_and_for_the_journal():
    run = BroadcastRun(1, opened().meeting, delay=12)
    run.hold(SEGMENT, 100)
    assert [run.due(111.9, 5), run.due(112, 4), run.due(112, 5)] == [[], [], [SEGMENT]]


@pytest.mark.parametrize("decisions", [[True], [True, False]])
def test_a_closed_time_empties_the_delay_even_if_it_is_over_already(decisions):
    sitting = opened()
    run = BroadcastRun(1, sitting.meeting, delay=12)
    run.hold(SEGMENT, 100)
    for closed in decisions:
        sitting.ask(CHAIR, DecidePrivacy(sitting="B1", closed=closed, reason="nhân sự"))
    run.follow(sitting.meeting)
    run.hold(SEGMENT, 102)
    assert run.due(200, 99) == []


def test_a_run_remembers_an_item_that_it_never_saw_under_way():
    run = BroadcastRun(1, opened().meeting, delay=12)
    run.follow(run.meeting, [ItemStarted(item="2")])
    run.follow(run.meeting)
    assert "2" in run.items


def test_seats_are_shared_out_given_up_and_good_for_one_player():
    seats = Seats(10, 10)
    first, *others = (seats.take(address, 0) for address in "a" * 9 + "bcd")
    assert [bool(it) for it in others[6:]] == [True, False, True, True, False]
    assert sum(seats.use(first, 10, segments=1) for _ in range(100)) == BURST
    assert seats.take("a", IDLE_SECONDS + 1)
    assert [seats.use(it, IDLE_SECONDS + 1, 1) for it in (first, others[0])] == [True, False]


def test_a_picture_passes_on_when_it_is_given_back_or_its_seat_is_left():
    seats = Seats(10, 1)
    one, two, three = (seats.take(address, 0) for address in "abc")
    asked = [(one, True), (two, True), (one, True), (one, False), (two, True), (three, True)]
    got = [seats.lend_picture(key, 0, wanted=wanted) for key, wanted in asked]
    assert got == [True, False, True, False, True, False]
    seats.use(three, IDLE_SECONDS)
    assert seats.lend_picture(three, IDLE_SECONDS + 1, wanted=True)


def test_beyond_the_pictures_a_visitor_gets_the_sound_alone(public, tmp_path):
    public.rebuilt(broadcast_at=str(tmp_path), broadcast_viewers=2, broadcast_pictures=1)
    guest, shelf = public.guest().browser, Shelf(tmp_path / "broadcast")
    listing = Listing(12, 1.92, "abc")
    with shelf.locked():
        shelf.put(listing, audio=b"sound", video=b"picture")
        shelf.show(replace(listing, count=1))
    *seated, last = (guest.post("/broadcast/seat").json() for _ in range(3))
    assert ([it["mode"] for it in seated], last) == (["video", "audio"], {"state": "full"})
    found = []
    for seat, mode in product(seated, MODES):
        shelf.show(replace(listing, count=1))
        found.append(guest.get(f"/broadcast/{seat['seat']}/abc-{mode}-0.ts").status_code)
    assert found == [200, 200, 404, 200]


@pytest.mark.both_databases
def test_it_is_off_until_a_hub_offers_it_and_ends_with_the_lease(public, tmp_path, monkeypatch):
    public.rebuilt(broadcast_at=str(tmp_path), broadcast_viewers=1)
    guest, shelf = public.guest().browser, Shelf(tmp_path / "broadcast")
    assert "<video" not in guest.get("/live?mode=video").text
    assert guest.post("/broadcast/seat").json() == {"state": "off"}
    listing, now = Listing(12, 1.92, "abc"), time.time()
    monkeypatch.setattr("portal.broadcast.storage.time", Mock(time=lambda: now))
    with shelf.locked():
        for count in range(30):
            shelf.put(replace(listing, count=count), audio=b"sound")
        shelf.show(replace(listing, count=30))
    assert len(list(tmp_path.rglob("*.ts"))) == KEPT
    assert "<video" in guest.get("/live?mode=video").text
    seat = guest.post("/broadcast/seat").json()["seat"]
    assert guest.post("/broadcast/seat").json() == {"state": "full"}
    name = guest.get(f"/broadcast/{seat}/abc-audio.m3u8").text.split()[-1]
    got = guest.get(f"/broadcast/{seat}/{name}")
    assert (got.content, got.headers["cache-control"]) == (b"sound", "no-store")
    assert guest.get(f"/broadcast/unseated/{name}").status_code == 404
    now += LEASE_SECONDS + 1
    assert guest.get(f"/broadcast/{seat}/{name}").status_code == 404
    assert guest.post("/broadcast/seat", data={"seat": seat}).json()["state"] == "lost"
    shelf.remove()
    assert "<video" not in guest.get("/live?mode=video").text
