"""The chair learns which ballots are in doubt, and the journal stays as it is."""

import pytest

from hub.meeting.kinds import Choice
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.administration.parting.helpers import PART, PARTING, enter_two_terms
from tests.office.in_browser_helpers import LOOKS, look_at, signed_in
from tests.office.public.delegate_messages.council import page, submit
from tests.office.sessions.members.council import SIX, council
from tests.office.sessions.session.importing.in_browser_helpers import press
from tests.support.days import day_ahead

NAMESAKES = "STT;Họ và tên;Năm sinh;Tổ\n1;Nguyễn Văn A5;1950;1\n2;nguyễn văn A4;;7"


def vote_on(title, voters):
    def on_vote(command, **more):
        return lambda meeting: command(vote=meeting.rooms["hall"].vote, **more)

    return [
        (CHAIR, PrepareVote(title=title)),
        (CHAIR, on_vote(OpenVote)),
        *((person, on_vote(CastBallot, choice=Choice.FOR)) for person in voters),
        (CHAIR, on_vote(CloseVote)),
        (CHAIR, on_vote(DeclareResult)),
    ]


@pytest.fixture
def voted(office):
    office.opens(
        council(day_ahead(0)),
        *((person, CheckIn(sitting="B1")) for person in sorted(SIX)),
        (CHAIR, OpenSitting(sitting="B1")),
        *vote_on("Học phí", ("A1", "A2", "A3", "A5")),
        *vote_on("Giá đất", ("A1", "A2", "A3", "A4")),
    )
    with office.tables() as engine:
        enter_two_terms(engine, sorted(SIX))
    return office


@pytest.mark.slow
def test_the_chair_sees_only_the_votes_in_which_the_id_voted(voted):
    clerk, chair, before = voted.visitor(CLERK), voted.visitor(CHAIR), voted.meeting().votes
    page(chair, "/office")
    assert PARTING not in chair.page
    assert "Học phí" not in submit(clerk, PART)
    assert voted.meeting().votes == before
    page(chair, "/office")
    assert PARTING in chair.page
    shown = page(chair, PARTING)
    assert "Học phí" in shown
    assert "One ballot could change the result" in shown
    assert "Giá đất" not in shown
    submit(chair, PARTING, f"{PARTING}/reviewed")
    page(chair, "/office")
    assert PARTING not in chair.page


@pytest.mark.long
def test_a_clerk_is_asked_parts_and_rejoins_in_a_browser(chromium, voted):
    with chromium.new_context(base_url=voted.hub.url) as context:
        browser = signed_in(context, voted, CLERK, *LOOKS[0])
        browser.goto("/office/roster/import")
        browser.fill("#pasted", NAMESAKES)
        press(browser, ".key.gold")
        look_at(browser, "parting-question")
        browser.goto("/office/people/A5")
        press(browser, f"a[href='{PART}']")
        look_at(browser, "parting-form")
        press(browser, ".key.gold")
        look_at(browser, "parting-done")
        press(browser, "form[action$=rejoin] button")
        look_at(browser, "parting-rejoined")
        assert browser.locator("form[action$=rejoin]").count() == 0


@pytest.mark.slow
def test_the_second_person_can_take_the_seat_in_a_running_session(voted):
    clerk, people = voted.visitor(CLERK), "/office/sessions/1/people"
    assert "add A7" in submit(clerk, PART)
    submit(clerk, f"{people}/A5", f"{people}/A5/mandate", reason="Gộp nhầm")
    page(clerk, people)
    new = {"id": "A7", "name": "Nguyễn Văn A5", "role": "delegate", "reason": "Gộp nhầm"}
    assert clerk.fill_in(people, **new, mandate="on", _another="yes").status_code == 303
    listed = voted.meeting().people
    assert (listed["A5"].mandate, listed["A7"].mandate) == (False, True)
    assert "add A7" not in page(clerk, PARTING)
