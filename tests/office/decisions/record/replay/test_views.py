"""The page on a real hub, beside real screens."""

import html
import json
import re
from typing import Any

import msgspec
import pytest

from db.engine import write
from hub.auth.service import Door
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HUB_ACTOR, SECOND, Command
from hub.meeting.kinds import AttendanceKind, Choice, Form, ItemKind
from hub.meeting.media.clips import MADE, PLAN, Plan, Span, Subject, Wanted
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.presentations import Present
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.meeting import Item
from hub.meeting.state.presentation_state import Capacity
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.screen import SocketScreen
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.replay.process import JournalLocation, load_replay
from office.sessions.documents.tables import paper_items
from tests.hub.meeting.sentences import (
    ADMIN,
    CHAIR,
    CLERK,
    DELEGATES,
    SECRETARY,
    TECHNICIAN,
    items,
    plan,
)
from tests.office.decisions.record.replay.helpers import REPLAY
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.papers import papers_in

GROUPS = Item(id="9", title="Thảo luận tổ", kind=ItemKind.GROUP_DISCUSSION, sitting="B1")
OPENED = (
    (CLERK, AddRoom(id="to1", name="Tổ 1", kind="group", presiding="A4", groups=("G5",))),
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:70], kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, StartItem(item="3")),
)


def frames(visitor: Visitor, query: str) -> list[dict[str, Any]]:
    answer = visitor.browser.get(f"{REPLAY}/step?{query}")
    [found] = re.findall('data-frames="(.*?)"', answer.text)
    return list(json.loads(html.unescape(found)))


class Witness:
    """Keeps what three real screens are sent after each command, by the query that replays it."""

    def __init__(self, office: Secretariat) -> None:
        self.office = office
        self.sent: dict[str, dict[str, Any]] = {}
        self._cookies = {
            who: office.hub.cookies(who, Door.DESK) for who in (TECHNICIAN, CHAIR, "A4")
        }
        self._cookies["A5"] = office.hub.cookies("A5")

    def screen(self, person: str, kind: str, room: str) -> SocketScreen:
        return self.office.hub.screen_with(self._cookies[person], kind, room=room)

    async def sees(self, who: str, command: Command) -> str:
        room = command.room
        async with self.screen(who, "tablet" if who == "A5" else "desk", room) as asking:
            made = await asking.ask(command)
        number, chair = self.office.meeting().number, CHAIR if room == "hall" else "A4"
        for person, kind in ((TECHNICIAN, "hall"), (chair, "desk"), ("A5", "tablet")):
            async with self.screen(person, kind, room) as screen:
                own = {} if kind == "hall" else screen.parts["own"]  # a display is nobody
                query = f"event={number}&screen={kind}&room={room}&person=A5"
                parts = {name: one for name, one in screen.parts.items() if name != "presence"}
                self.sent[query] = parts | {"own": own}  # connections are not in the journal
        return str(made["number"])


async def test_a_past_moment_is_what_real_screens_were_sent_then(office: Secretariat) -> None:
    witness = Witness(office.opens(plan(items=(*items(), GROUPS)), *OPENED))
    vote = await witness.sees(CHAIR, PrepareVote(title="Ngân sách", form=Form.NAMED, seconds=600))
    for who, command in (
        (CHAIR, OpenVote(vote=vote)),
        ("A5", CastBallot(vote=vote, choice=Choice.AGAINST)),
        (CHAIR, CloseVote(vote=vote)),
        (CHAIR, DeclareResult(vote=vote)),
        (CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")),
        (CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong")),
        (CHAIR, FinishItem(item="3")),
        ("A4", StartItem(item="9", room="to1")),
        ("A4", GiveFloorTo(person="A5", room="to1")),
    ):
        await witness.sees(who, command)
    secretary, last = office.visitor(SECRETARY), office.meeting().number
    assert len(witness.sent) == 30
    for query, parts in witness.sent.items():
        assert frames(secretary, query)[1]["parts"] == parts, query
    assert office.meeting().number == last


def test_the_page_says_what_is_wrong_and_only_its_frame_may_be_framed(office: Secretariat) -> None:
    office.opens(None, *OPENED)
    clerk, admin = office.visitor(CLERK), office.visitor(ADMIN)
    page = clerk.open(f"{REPLAY}?event=4&screen=tablet&person=nobody&room=nowhere")
    assert ">Event 4<" in page.text
    assert "frame-ancestors 'none'" in page.headers["content-security-policy"]
    assert clerk.open(f"{REPLAY}?at=<b>noon&from=3").status_code == 400
    assert "“&lt;b&gt;noon” is not a time" in clerk.refusal()
    assert ">Event 3<" in clerk.page
    for event in ("6", "0", "-1", "x"):
        clerk.open(f"{REPLAY}?event={event}")
        assert "events 1 to 5 only" in clerk.refusal()
    frame = clerk.open(f"{REPLAY}/screen?screen=desk")
    policy = dict(one.split(" ", 1) for one in frame.headers["content-security-policy"].split("; "))
    assert (policy["frame-ancestors"], policy["form-action"]) == ("'self'", "'none'")
    assert all(one.endswith(f"{REPLAY}/presented/") for one in policy["connect-src"].split())
    assert "/static/chair_console/main-" in frame.text
    assert "screen=desk" not in admin.open(REPLAY).text
    shared = admin.browser.get(f"{REPLAY}?event=4&screen=tablet", follow_redirects=True)
    assert ">Event 4<" in shared.text
    assert text("en", "replay.hall_instead") in html.unescape(shared.text)
    assert "screen=tablet" not in shared.text
    for path in ("/step", "/screen"):
        assert admin.open(f"{REPLAY}{path}?screen=tablet").is_client_error
        assert text("en", "doors.not_allowed") in html.unescape(admin.page)


def test_the_presented_page_and_the_recording_are_for_whoever_may_have_them(
    office: Secretariat,
) -> None:
    with papers_in(office.hub.data) as papers:
        version, elsewhere = papers.add(item="2"), papers.add(session=7)
        present = Present(version=version, pages=3, person=SECRETARY, capacity=Capacity.SECRETARY)
        office.opens(None, *OPENED, (HUB_ACTOR, present), (CHAIR, GiveFloorTo(person="A5")))
        clerk, technician = office.visitor(CLERK), office.visitor(TECHNICIAN)
        meeting = office.meeting()
        speech = record_speech(office, str(meeting.number), meeting.at)
        page = f"{REPLAY}/presented/{version}/1"
        assert clerk.browser.get(f"{page}/words").json()["paragraphs"]
        assert clerk.browser.get(page).status_code == 200
        assert f'/recordings/B1/{speech}.mp3#t=7"' in clerk.open(REPLAY).text
        assert "may not read" not in clerk.page
        assert f'<img src="{page}"' in clerk.open(f"{REPLAY}?screen=tablet").text
        assert '/recordings/B1"' in clerk.open(f"{REPLAY}?event=5").text
        assert "may not read" in technician.open(REPLAY).text
        assert "/recordings/" not in technician.page
        assert technician.browser.get(page).status_code == 404
        for other in (f"{elsewhere}/1", f"{version}/9"):
            assert clerk.browser.get(f"{REPLAY}/presented/{other}").status_code == 404
        with papers.change() as tx:
            tx.insert(paper_items, session=1, item="2")
        is_gone(clerk, page, meeting.items["2"].title)


def is_gone(clerk: Visitor, page: str, title: str) -> None:
    assert clerk.browser.get(page).status_code == 404
    assert page not in clerk.open(f"{REPLAY}?screen=tablet").text
    assert title not in json.dumps(frames(clerk, ""), ensure_ascii=False)


def record_speech(office: Secretariat, speech: str, at: int) -> str:
    """Lay a clip on the shelf that has run for seven seconds at this moment."""
    spans = (Span(at - 20 * SECOND, at - 15 * SECOND), Span(at - 2 * SECOND, at + SECOND))
    clip = Wanted(subject=Subject.SPEECH, of=speech, spans=spans)
    folder = RecordingFolder.of(office.hub.doors.settings, 1, "B1").folder / MADE
    folder.mkdir(parents=True)
    (folder / PLAN).write_bytes(msgspec.json.encode(Plan(meeting=1, sitting="B1", wanted=(clip,))))
    (folder / f"{clip.id}.mp3").touch()
    return clip.id


def test_a_kept_reel_follows_its_journal_and_refuses_a_changed_one(office: Secretariat) -> None:
    office.hub.prepare(None, *OPENED)
    where = JournalLocation(office.hub.data, "", 1)
    kept = load_replay(where, "")
    assert load_replay(where, "") is load_replay(where, kept.head.digest.hex()) is kept
    with write(office.hub.engine) as connection:
        triggers = "SELECT name FROM sqlite_master WHERE type = 'trigger'"
        for name in connection.exec_driver_sql(triggers).scalars().all():
            connection.exec_driver_sql(f"DROP TRIGGER {name}")
        connection.exec_driver_sql("DELETE FROM event WHERE number = 5")
    assert load_replay(where, "").head.number == 4
    with write(office.hub.engine) as connection:
        connection.exec_driver_sql("DELETE FROM event WHERE number IN (2, 4)")
    with pytest.raises(UserError, match=r"record\.unfit"):
        load_replay(where, "")
