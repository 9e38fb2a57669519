"""What a clerk unticks, or the chair annuls, leaves every version. All else stays frozen."""

import asyncio

import pytest

from db.engine import write
from hub.meeting.base import Command
from hub.meeting.questioning.promises import RewordPromise, WithdrawPromise
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, RepeatVote
from office.oversight.ledger.sync import follow
from office.public.publishing.sessions.journal_notes import CATCH_UP, queue_catch_up
from office.public.publishing.tables import annulled_votes
from office.sessions.documents.pipeline.erasure import erase
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.office.decisions.record.archive.sessions import RESOLUTION, SAID, stored
from tests.office.public.publishing.council import PAGE, PREVIEW, Council, portal_on, soon
from tests.office.public.publishing.crawling import crawl, guesses
from tests.office.public.publishing.published import ASKED, PROMISED, Planted
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
FIRST = "/sessions/1?version=1"


@pytest.mark.long
def test_an_unticked_item_is_in_no_public_byte(council: Council) -> None:
    def where_it_stands() -> set[str]:
        with portal_on(council.papers.office, council.papers.settings, soon()) as citizen:
            sent = crawl(citizen, [*guesses(council), "/search?q=ven song"])
        words = ASKED, PROMISED, "Nước sạch ven sông", "thiệt hại: Chất vấn"
        return {path for path, (_, it) in sent.items() if any(one.encode() in it for one in words)}

    follow(council.papers.office, council.papers.settings)
    council.publishes(council.previews(document=["1", "2"], unchecked="on"))
    council.publishes_all("promises")
    assert {"/promises", "/data/all.zip", "/sessions/1/documents/2"} <= where_it_stands()
    council.publishes(council.previews(item=["mo", "nq", "het"]))
    assert where_it_stands() == set()


def test_an_earlier_version_loses_what_is_unticked_and_keeps_the_rest(council: Council) -> None:
    def first(path: str):
        return council.reads(f"/sessions/1/{path}?version=1")

    speech = next(id for id, words in council.record.speeches.items() if words == SAID)
    council.publishes(council.previews(document=["1", "2"], unchecked="on"))
    assert "Có 25 giây không được ghi âm" in first(f"speeches/{speech}").text
    council.papers.documents[1] = 1
    paper, revised = first("documents/1").content, council.papers.revise(1, ["Bản mới"])
    seen = council.previews(item=["mo", "nq", "het"], document=[str(revised)], sound=None)
    assert council.left_out() == [
        ("The sound of each speech", "Speeches"),
        ("3. Chất vấn", "Agenda"),
        ("Chất vấn", "Documents"),
    ]
    assert "their pages go too" in council.clerk.page
    assert ASKED in first("questioning").text
    council.publishes(seen)
    page = council.reads(FIRST).text
    assert [it in page for it in (RESOLUTION, "được gỡ về sau", "item-cv")] == [True, True, False]
    assert (first("documents/1").content, first("documents/2").status_code) == (paper, 404)
    assert "Hộ thuê đất" in first(f"speeches/{speech}").text
    assert first(f"speeches/{speech}.mp3").status_code == 404
    assert ASKED not in first("questioning").text
    erase(council.papers.office, council.papers.settings, revised)
    assert council.reads("/sessions/1").status_code == council.reads(FIRST).status_code == 404


class Sitting(Planted):
    def sit(self) -> Planted:
        self.opened()
        self.discussed("nq", "A5", SAID)
        self.decided("nq", RESOLUTION)
        return self


def at_the_desk(council: Council, who: str, command: Command) -> None:
    async def send() -> None:
        async with council.office.hub.screen(who, "desk") as desk:
            await desk.ask(command)

    asyncio.run(send())


def annuls(council: Council, vote: str) -> None:
    at_the_desk(council, CHAIR, AnnulVote(vote=vote, reason="Đếm nhầm"))


def test_an_annulled_result_goes_by_itself_and_the_office_is_told(office) -> None:
    stored(office.hub.data, record := Sitting().sit())
    [vote], files = record.meeting.votes, ("/data/votes.json", "/feeds/sessions.atom", FIRST)
    with papers_in(office.hub.data) as papers:
        council, path = Council(office, papers, record), f"/sessions/1/votes/{vote}"
        council.publishes(council.previews())
        assert all(path in council.reads(it).text for it in files)
        council.previews()
        assert "same as the public version" in council.clerk.page
        annuls(council, vote)
        assert "same as the public version" not in council.clerk.open(PREVIEW).text
        assert not any(path in council.reads(it).text for it in files)
        assert "1 lần biểu quyết bị hủy" in council.reads("/sessions/1").text
        assert "has been corrected: review" in council.clerk.open("/office").text
        assert "Changed since" in council.clerk.open("/office/publishing").text
        assert f"since it was published: {RESOLUTION}" in council.clerk.open(PAGE).text
        council.publishes(council.previews())
        assert "has been corrected: review" not in council.clerk.open("/office").text
        for cited in (council.reads(path), council.reads(f"{path}?version=1")):
            assert (cited.status_code, "đã bị hủy" in cited.text) == (410, True)
            assert RESOLUTION in cited.text
            assert "Kết quả đã bị hủy" in cited.text
            assert "tán thành" not in cited.text.lower()
        assert (
            "0 lần biểu quyết có giá trị, 1 lần bị hủy" in council.reads("/sessions/1/votes").text
        )
        with write(papers.office) as connection:  # as if the hub had stopped before its note
            connection.execute(annulled_votes.delete())
        queue_catch_up(papers.office)
        work_off(papers, CATCH_UP)
        assert council.reads(path).status_code == 410


def test_a_promise_that_is_reworded_or_withdrawn_at_the_desk_is_so_on_the_portal(office) -> None:
    record = Planted()
    record.opened()
    record.questioned()
    stored(office.hub.data, record)
    id = next(iter(record.meeting.questioning.promises))
    pages = "/sessions/1/questioning?version=1", "/promises", f"/promises/1-{id}?version=1"
    with papers_in(office.hub.data) as papers:
        council = Council(office, papers, record)

        def showing(words: str) -> list[bool]:
            return [words in council.reads(page).text for page in pages]

        follow(papers.office, papers.settings)
        council.publishes(council.previews())
        council.publishes_all("promises")
        assert showing("đã được đính chính") == [False] * 3
        reworded = RewordPromise(promise=id, text="Sang năm có nước.", body="Sở", reason="Nhầm")
        at_the_desk(council, SECRETARY, reworded)
        assert (showing("đã được đính chính"), showing("Sang năm")) == ([True] * 3, [False] * 3)
        follow(papers.office, papers.settings)
        council.publishes_all("promises")
        assert (showing("Sang năm"), showing(PROMISED)) == ([True] * 3, [False, False, True])
        at_the_desk(council, SECRETARY, WithdrawPromise(promise=id, reason="Không phải lời hứa"))
        assert showing("Sang năm") == showing(PROMISED) == [False] * 3


def test_the_portal_shows_only_the_repeat_and_says_what_it_replaced(office) -> None:
    record = Sitting().sit()
    [first] = record.meeting.votes
    again = record.ask(CHAIR, RepeatVote(vote=first))
    record.ask(CHAIR, OpenVote(vote=again, repeat_reason="Bấm nhầm"), CloseVote(vote=again))
    record.ask(CHAIR, DeclareResult(vote=again))
    stored(office.hub.data, record)
    with papers_in(office.hub.data) as papers:
        council = Council(office, papers, record)
        council.publishes(council.previews())
        page = council.reads(f"/sessions/1/votes/{again}").text
        assert "thay thế kết quả công bố lúc" in page
        assert "Lý do biểu quyết lại: Bấm nhầm" in page
        assert council.reads(f"/sessions/1/votes/{first}").status_code == 404
        annuls(council, again)
        council.publishes(council.previews())
        assert council.reads(f"/sessions/1/votes/{first}").status_code == 200
