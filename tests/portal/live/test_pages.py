"""What the band and the live page say without a script, and what they never say."""

from datetime import datetime

import pytest
from lxml import html
from msgspec.structs import replace

from hub.clock import HALL_ZONE, localtime
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.base import SECOND
from hub.meeting.kinds import SeriesKind, SubjectKind
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSitting, SuspendSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.app.bulletins import _planned_end
from office.public.publishing import editions
from office.public.publishing.sessions import public
from office.sessions.documents.tables import paper_items
from portal.live.public_state import MINUTE, LiveView
from portal.sessions.forecast import estimate_times
from tests.portal.live.conftest import PATHS

DETAILS = ["Thảo luận", "Nguyễn Văn A5", "Thưa Chủ tọa", "85/85", "Mục 3"]
WITHHELD = "Nội dung đang họp chưa được công bố"
CLOSE, REOPEN = (DecidePrivacy(sitting="B1", closed=it, reason="KÍN") for it in (True, False))


def test_details_show_from_the_published_hour_until_withdrawn(chamber, street):
    chamber.do(said="Thưa Chủ tọa")
    assert not chamber.shows(*DETAILS)
    chamber.publish(street.house.now + SECOND)
    assert not chamber.shows(*DETAILS)
    street.house.now += SECOND
    assert chamber.shows(*DETAILS, paths=["/live"]) == DETAILS
    assert chamber.shows("Nguyễn Văn A5", paths=["/"])
    assert chamber.guest.get("/").text.count("<h1") == 1
    with street.change() as tx:
        editions.withdraw(tx, "sessions", "1")
    assert not chamber.shows(*DETAILS)


def test_an_unannounced_meeting_looks_like_none(chamber):
    def pages() -> list[str]:
        assert not chamber.shows("Kỳ họp thứ 31", "Đang họp")
        return [chamber.guest.get(it).text for it in PATHS]

    during = [pages()]
    for command in (CLOSE, REOPEN, SuspendSitting(sitting="B1")):
        chamber.do(command)
        during.append(pages())
    chamber.do(CloseSitting(sitting="B1"))
    assert during == [pages()] * 4


def test_a_result_shows_once_declared_then_moves_to_the_list(chamber):
    chamber.publish()
    vote = chamber.counted("Học phí <script>")
    assert chamber.shows("Đang biểu quyết", "Học phí", "61/85") == ["Đang biểu quyết"]
    chamber.do(DeclareResult(vote=vote))
    card, row = "Cần 43/85, có 61.", "61/85 tán thành"
    assert chamber.shows(card, row, paths=["/live"]) == [card, row]
    assert chamber.shows("<script>", "&lt;script&gt;") == ["&lt;script&gt;"]
    assert chamber.shows("Trang chi tiết sẽ có khi", paths=["/"])
    chamber.after(30).do()
    assert chamber.shows(card, row, paths=["/live"]) == [row]
    chamber.do(AnnulVote(vote=vote, reason="nhầm lẫn"))
    assert chamber.shows(card, row, "nhầm lẫn", "Đã hủy") == ["Đã hủy"]


def test_an_amendment_is_called_one_during_its_vote_and_after(chamber):
    chamber.publish()
    vote = chamber.amended("Giảm mức đầu tư")
    during = ["Đang biểu quyết: Sửa đổi dự thảo", "Giảm mức đầu tư", "Dự thảo (mục 2)"]
    assert all(chamber.shows(*during, paths=[path]) == during for path in ("/", "/live"))
    chamber.publish(without=("2",))
    assert not chamber.shows(*during)
    chamber.publish()
    chamber.do(DeclareResult(vote=vote))
    after = ["Thông qua sửa đổi", "Dự thảo (mục 2)", "không phải biểu quyết toàn văn"]
    assert all(chamber.shows(*after, paths=[path]) == after for path in ("/", "/live"))
    chamber.do(AnnulVote(vote=vote, reason="nhầm lẫn"))
    assert chamber.shows("Thông qua sửa đổi", "Đã hủy") == ["Đã hủy"]


def test_a_vote_on_another_item_is_not_taken_for_the_one_under_way(chamber):
    chamber.publish()
    chamber.counted("Lùi giờ họp chiều", item="3")
    assert chamber.shows("Lùi giờ họp chiều", paths=["/live"])


def test_the_sessions_page_takes_the_current_item_from_the_hall(chamber):
    def current() -> list[str]:
        chamber.public.portal.cache.forget("/sessions/1")
        page = html.fromstring(chamber.guest.get("/sessions/1").text)
        return page.xpath("//li[contains(., 'đang diễn ra')]/@id")

    chamber.publish()
    chamber.do(StartItem(item="3"))
    assert current() == ["item-3"]
    chamber.seconds += 60
    assert current() == []


@pytest.mark.parametrize("stops", [True, False])
def test_nothing_of_a_closed_sitting_shows_then_or_later(chamber, stops):
    chamber.publish()
    if not stops:
        whom = ("public", "invitees", "observers", "remote", "export")
        chamber.do(
            ChangeSettings(reason="KÍN", changes={f"closed_stops_{it}": False for it in whom})
        )
    chamber.do(said="Thưa Chủ tọa")
    chamber.do(
        CLOSE,
        InsertItem(reason="KÍN", title="KÍN", sitting="B1"),
        ChangeItem(reason="KÍN", item="3", title="KÍN"),
    )
    chamber.declare("KÍN")
    assert chamber.shows("Họp kín: không truyền", "KÍN", *DETAILS) == ["Họp kín: không truyền"]
    chamber.do(REOPEN, GiveFloorTo(person="A6"), CLOSE, StartItem(item="3"), REOPEN)
    assert chamber.shows("85/85", "KÍN", "61/85", "Thưa Chủ tọa") == ["85/85"]
    assert "KÍN" not in repr(chamber.public.portal.heard.last)


@pytest.mark.parametrize("how", ["secret", "left out"])
@pytest.mark.slow
def test_a_withheld_item_takes_its_parts_speaker_captions_and_votes_along(chamber, street, how):
    chamber.publish()
    chamber.declare("Của mục")
    chamber.declare("Không ghi mục", None)
    chamber.do(InsertItem(reason="KÍN", title="Phần con", parent="2", sitting="B1"))
    assert not chamber.shows("Phần con")
    chamber.publish()
    chamber.do(StartItem(item=chamber.meeting.agenda[2]), GiveFloorTo(person="A7"))
    chamber.after(30).do(said="Lời nói")
    words = ["Của mục", "Không ghi mục", "Phần con", "Văn A7", "Lời nói", "Mục 4"]
    assert chamber.shows(*words, WITHHELD) == words
    if how == "secret":
        with street.house.office.begin() as connection:
            connection.execute(paper_items.insert(), [{"session": 1, "item": it} for it in "23"])
    else:
        chamber.publish(without=("2", "3"))
    assert chamber.shows("85/85", *words) == ["85/85"]
    assert all(chamber.shows(WITHHELD, paths=[it]) for it in ("/", "/live"))


def test_a_hub_that_is_away_a_break_and_the_end(chamber):
    chamber.publish()
    chamber.seconds += 60
    words = [f"hội trường từ {localtime(chamber.now):%H:%M}", "Văn A5"]
    assert chamber.shows(*words, paths=["/live"]) == chamber.shows(*words, paths=["/"]) == words
    chamber.seconds += 86400
    assert chamber.shows(*words) == words[:1]
    resumes = chamber.now + 900 * SECOND
    chamber.do(SuspendSitting(sitting="B1", resumes_at=resumes))
    pause = f"Nghỉ, họp tiếp lúc {localtime(resumes):%H:%M}"
    assert chamber.shows(pause, *words) == [pause]
    chamber.do(CloseSitting(sitting="B1"))
    assert chamber.shows("Lúc này không có buổi họp", paths=["/live"])
    assert not chamber.shows("live-title", paths=["/"])


def test_the_delay_is_the_desks_and_the_agenda_has_the_halls_hours(chamber, street):
    chamber.publish()
    told = chamber.public.portal.heard.last.bulletin
    now = int(datetime(2026, 12, 28, 8, 29, 45, tzinfo=HALL_ZONE).timestamp()) * SECOND
    end = _planned_end("2026-12-10T07:30", "2026-12-10T10:35", now)
    left = {"left": 0, "running_since": None, "delay": 6 * MINUTE, "rest": 127 * MINUTE}
    business = replace(told.business, planned_end=end, **left)
    with street.house.office.connect() as connection:
        session = public.session(connection, 1, street.house.now)
    shown = LiveView(told.sitting, now, False, session, business)
    assert shown.minutes_late(business) == 1
    assert shown.minutes_late(replace(business, planned_end=None)) == 6
    assert estimate_times(session, shown)[business.coming[0].id] == "08:29"


def test_a_common_list_is_marked_once_one_draft_is_voted_on_again(chamber):
    chamber.publish()
    parts = tuple(Part(title=f"Nghị quyết {item}", item=item) for item in "23")
    about = Subject(kind=SubjectKind.CONSENT, of=chamber.meeting.next_id)
    chamber.do(PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
    chamber.do(PrepareVote(title="Chung", about=about))
    vote = chamber.meeting.rooms["hall"].vote
    chamber.do(OpenVote(vote=vote), CloseVote(vote=vote), DeclareResult(vote=vote))
    assert not chamber.shows("Một phần đã được thay thế", paths=["/live"])
    chamber.declare("Nghị quyết", item="3")
    assert chamber.shows("Một phần đã được thay thế", paths=["/live"])
