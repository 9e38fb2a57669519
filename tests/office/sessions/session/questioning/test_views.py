"""Questioning in the office: prepared by the clerk, decided by the chair, followed up, printed."""

from datetime import date

import pytest

from hub.auth.audit import AuditAction
from hub.auth.service import Door
from hub.meeting.questioning.question_stages import stage_of
from hub.meeting.rules.day_count import day_of, due_after
from hub.meeting.rules.settings import Settings
from hub.meeting.state.question_state import GroupStage, Question, QuestionStage
from tests.hub.meeting.askings import FARMING, QUESTIONING, questioning_plan
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.office.secretariat import ONE, Secretariat, read_pdf
from tests.office.sessions.session.questioning.helpers import PROMISED, WORDS, answered, prepared
from tests.support.days import day_ahead

pytestmark = pytest.mark.timeout(90)
PAGE = f"{ONE}/questioning"


def act(name: str) -> str:
    return f"{PAGE}/act/{name}"


def question(office: Secretariat) -> Question:
    return next(iter(office.meeting().questioning.questions.values()))


def test_the_clerk_lists_proposes_enters_and_sorts(office: Secretariat) -> None:
    office.opens(questioning_plan())
    clerk = office.visitor(CLERK)
    clerk.open(PAGE)
    clerk.fill_in(act("holder"), person=FARMING, office="Giám đốc", body="Sở Nông nghiệp")
    clerk.open(PAGE)
    clerk.fill_in(act("group"), title="Sạt lở", respondents=[FARMING], item=QUESTIONING)
    clerk.open(PAGE)
    day = day_ahead(-10)
    clerk.fill_in(act("question"), person="A5", to=FARMING, topic="Kè sông", text=WORDS, day=day)
    clerk.open(PAGE)
    assert f"Form of {date.fromisoformat(day):%d/%m/%Y}" in clerk.text()
    group = next(iter(office.meeting().questioning.groups))
    clerk.fill_in(act("sort"), group=group)
    assert (question(office).group, question(office).entered_by) == (group, CLERK)
    clerk.open(PAGE)
    assert WORDS in clerk.text()
    assert act("adopt") not in clerk.page  # that is the chair's


def test_only_the_chair_records_the_councils_decision(office: Secretariat) -> None:
    office.opens(questioning_plan(), *prepared())
    chair = office.visitor(CHAIR)
    chair.open(PAGE)
    group = next(iter(office.meeting().questioning.groups))
    answer = chair.fill_in(act("adopt"), groups=[group])
    assert answer.status_code == 400
    assert "how the council decided" in chair.refusal()
    chair.open(PAGE)
    chair.fill_in(act("adopt"), groups=[group], decision="Biểu quyết cùng chương trình")
    assert office.meeting().questioning.groups[group].stage is GroupStage.ADOPTED


@pytest.mark.slow
def test_what_cannot_be_is_refused_on_the_page_and_changes_nothing(office: Secretariat) -> None:
    office.opens(questioning_plan(), *prepared())
    clerk = office.visitor(CLERK)
    for name, fields, said in (
        (
            "question",
            {"person": "A5", "to": FARMING, "topic": "a", "text": " "},
            "says nothing",
        ),
        (
            "question",
            {"person": "A5", "to": "A70", "topic": "a", "text": "b"},
            "not on the list",
        ),
        ("group", {"title": "a"}, "needs somebody who answers"),
        ("holder", {"person": FARMING, "office": " ", "body": "b"}, "office has to be named"),
        ("defer", {"why": "because"}, "hoose one of"),
    ):
        clerk.open(PAGE)
        before = office.meeting()
        assert clerk.fill_in(act(name), **fields).status_code == 400
        assert said in clerk.refusal()
        assert office.meeting() == before


@pytest.mark.slow
def test_a_written_answer_is_noted_with_its_day(office: Secretariat) -> None:
    office.opens(questioning_plan(), *answered())
    clerk = office.visitor(CLERK)
    clerk.open(PAGE)
    today = day_of(office.meeting().at)  # midnight may have passed since
    due = due_after(today, 20, Settings())
    assert f"In writing until {due:%d/%m/%Y}" in clerk.text()
    assert "Provisional" in clerk.text()
    clerk.fill_in(act("deliver"), day=today.isoformat())
    clerk.open(PAGE)
    assert f"Counted from {today:%d/%m/%Y}" in clerk.text()
    late = day_ahead()
    assert clerk.fill_in(act("receive"), day=late).status_code == 400
    clerk.open(PAGE)
    clerk.fill_in(act("receive"), day=today.isoformat(), document="12/BC-SNN")
    found = question(office)
    assert stage_of(office.meeting(), found) is QuestionStage.RECEIVED
    assert found.answer is not None
    assert found.answer.document == "12/BC-SNN"
    assert "may contest it until" in clerk.open(PAGE).text


@pytest.mark.slow
def test_the_report_is_printed_and_that_is_on_record(office: Secretariat) -> None:
    office.opens(questioning_plan(), *answered())
    secretary = office.visitor(SECRETARY)
    secretary.open(f"{PAGE}/report")
    for words in ("Report on questioning", WORDS, PROMISED, "Sở Nông nghiệp"):
        assert words in secretary.text()
    answer = secretary.browser.get(f"{PAGE}/report/pdf")
    assert answer.headers["content-type"] == "application/pdf"
    assert PROMISED[:20] in read_pdf(answer.content)
    assert office.audited(AuditAction.EXPORTED) == [(SECRETARY, "session-1")] * 2


def test_nobody_else_sees_it(office: Secretariat) -> None:
    office.opens(questioning_plan(), *prepared())
    for person, door in (
        ("T1", Door.DESK),
        ("A2", Door.DESK),
        ("A5", Door.SEAT),
        ("admin", Door.DESK),
    ):
        visitor = office.visitor(person, door)
        for path in (PAGE, f"{PAGE}/report", f"{PAGE}/report/pdf"):
            answer = visitor.browser.get(path)
            assert answer.status_code in (303, 403), (person, path)
            assert WORDS not in answer.text


@pytest.mark.slow
def test_an_answer_that_is_owed_waits_on_the_first_page(office: Secretariat) -> None:
    clerk = office.opens(questioning_plan(), *answered()).visitor(CLERK)
    clerk.open("/office")
    assert "answers a question in writing Kè sông" in clerk.text().split("Waiting for others")[1]
    assert "Kè sông" not in office.visitor("admin").open("/office").text
