"""Which issued versions a vote is on, and what the office is told when it issues another."""

import time

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import AttendanceKind, SeriesKind, SubjectKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.procedure_state import Draft, Procedure, Series
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.texts import RecordVoteTexts
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import openings, paper_items
from office.sessions.documents.vote_texts import find_texts
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.meeting.voting import PRESENT_80, TITLE, Voting
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import LIST, PAGE, programme, states
from tests.office.sessions.documents.papers import Papers
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = pytest.mark.slow


def draft(papers: Papers, item: str = "3", **facts) -> int:
    return papers.add(PAGE, item=item, kind=Kind.DRAFT_RESOLUTION, **facts)


def found(papers: Papers, voting: Voting, **changes):
    with papers.office.connect() as connection:
        return find_texts(connection, 1, voting.meeting, replace(voting.vote, **changes))


def test_a_list_is_on_the_newest_issued_draft_and_annex_of_each_item(papers: Papers) -> None:
    second = papers.revise(draft(papers, "2"), PAGE)
    papers.withdraw(papers.revise(second, PAGE))
    papers.revise(second, PAGE, issued=False)
    papers.add(PAGE, item="2", kind=Kind.REPORT)
    annex, own = papers.add(PAGE, item="2", kind=Kind.ANNEX), draft(papers, to=["A5"])
    draft(papers, "4")
    with write(papers.office) as connection:
        connection.execute(paper_items.insert(), {"session": 1, "item": "4"})
        read = [{"version": second, "person": "A5"}, {"version": own, "person": CLERK}]
        connection.execute(openings.insert(), read)
    voting, parts = Voting().prepared(), {it: Draft(id=it, title=it, item=it) for it in "234"}
    series = Series(id="9", kind=SeriesKind.CONSENT, title="", parts=parts)
    voting.meeting = replace(voting.meeting, procedure=Procedure(series={"9": series}))
    texts = found(papers, voting, about=Subject(kind=SubjectKind.CONSENT, of="9"))
    assert [(one.item, one.version, one.annex, one.unopened, one.readers) for one in texts] == [
        ("2", second, False, False, None),
        ("2", annex, True, True, None),
        ("3", own, False, True, ("A5", "S1", "C1", "C2", "admin")),
    ]


def test_a_draft_is_found_where_it_was_presented_and_by_its_title(papers: Papers) -> None:
    named = draft(papers, "2", title=f"Dự thảo {TITLE}")
    draft(papers, "2")
    voting = Voting().prepared(item="3")
    assert found(papers, voting) == ()
    same = {key: replace(voting.meeting.items[key], title=f"{key} {TITLE}") for key in "23"}
    voting.meeting = replace(voting.meeting, items=voting.meeting.items | same)
    assert [(one.item, one.version) for one in found(papers, voting)] == [("3", named)]


def test_an_open_vote_stays_on_its_version_when_that_is_withdrawn(papers: Papers) -> None:
    first, voting = draft(papers), Voting().here(PRESENT_80).opened(item="3")
    opened = time.time_ns() // 1000
    papers.revise(first, PAGE)
    texts = found(papers, voting, opened_at=opened)
    voting.ask(HUB_ACTOR, RecordVoteTexts(vote=voting.vote_id, texts=texts))
    papers.withdraw(first)
    assert [(it.number, it.newer, it.withdrawn) for it in found(papers, voting)] == [(1, 2, True)]


def test_issuing_during_a_vote_must_be_confirmed_and_leaves_the_vote_on_its_version(
    office: Secretariat, papers: Papers
) -> None:
    second = papers.revise(draft(papers), PAGE, issued=False)
    other = draft(papers, "2", issued=False)
    office.opens(  # the hub starts in the middle of the vote
        programme(),
        (CHAIR, OpenSitting(sitting="B1")),
        (CHAIR, PrepareVote(title=TITLE, item="3", seconds=600)),
        (CLERK, RecordAttendance(sitting="B1", people=PRESENT_80, kind=AttendanceKind.PRESENT)),
        (CHAIR, OpenVote(vote="3")),
    )

    def recorded() -> list[tuple[int, int | None]]:
        return [(one.number, one.newer) for one in office.meeting().votes["3"].texts]

    wait_until(lambda: recorded() == [(1, None)], PATIENCE)
    secretary, issue = office.visitor(SECRETARY), f"{LIST}/issue"
    assert "is voting on" not in secretary.open(f"{issue}?versions={other}").text
    assert "applies to version 1 only" in secretary.open(f"{issue}?versions={second}").text
    secretary.fill_in(issue)
    assert "Nothing was issued" in secretary.refusal()
    assert states(papers) == ["issued", "draft", "draft"]
    secretary.fill_in(issue, during_vote="on")
    wait_until(lambda: recorded() == [(1, 2)], PATIENCE)
