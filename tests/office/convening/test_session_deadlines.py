"""The dates that a session's page shows before the opening and after its ballots."""

import re
from datetime import date

import pytest
from msgspec.structs import replace

from hub.catalogue import LANGUAGES, text
from hub.meeting.personnel.election_results import RecordApproval
from office.convening.session_deadlines import (
    after_votes,
    before_opening,
    documents_due,
    notice_due,
)
from office.convening.tables import settings
from office.deadlines.calculator import Deadlines
from office.deadlines.tables import rules
from office.kit.changes import change
from tests.days import day_ahead
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.sentences import CLERK, Sitting85
from tests.office.members.council import BY, council
from tests.office.secretariat import ONE
from tests.office.session.paper.test_misjudged import declared


@pytest.mark.parametrize(("kind", "day"), [("Thường lệ", 3), ("Chuyên đề", 13)])
def test_only_a_regular_session_has_fifteen_days_for_documents(office_db, kind, day):
    with office_db.connect() as connection:
        due = documents_due(connection, of_kind(kind), date(2026, 11, 18))
    assert due.day == date(2026, 11, day)


def test_documents_are_due_on_the_same_working_day_as_the_drafts_files(office_db):
    opening = date(2027, 1, 10)  # fifteen days after a Saturday
    with office_db.connect() as connection:
        due = documents_due(connection, of_kind("Thường lệ"), opening)
        assert due.day == Deadlines(connection).before("draft_file", opening).day
    assert due.day == date(2026, 12, 25)


def of_kind(kind):
    meeting = Sitting85().meeting
    return replace(meeting, session=replace(meeting.session, kind=kind))


@pytest.mark.parametrize(("kind", "day"), [("regular", 5), ("thematic", 18), ("urgent", 18)])
def test_only_a_regular_session_is_convened_twenty_days_ahead(office_db, kind, day):
    with office_db.connect() as connection:
        for language in LANGUAGES:
            meeting = of_kind(text(language, f"office.session_kind_{kind}"))
            assert notice_due(connection, meeting, date(2026, 11, 25)).day == date(2026, 11, day)


def test_the_council_chooses_the_days_for_convening_other_sessions(office_db):
    meeting, opening = of_kind("Bất thường"), date(2026, 11, 27)
    with change(office_db, BY, 1) as tx:
        days = {"notice_days": 4, "answer_days": 2, "document_days": 3, "reminder_days": []}
        tx.insert(settings, **days, template_name="", excerpt=[])
        assert notice_due(tx.connection, meeting, opening).day == date(2026, 11, 23)
        rule = {"days": 10, "working": False, "basis": "Quy chế", "first_day": date(2026, 1, 1)}
        tx.insert(rules, code="special_session_notice", **rule)
        assert notice_due(tx.connection, meeting, opening).day == date(2026, 11, 17)


@pytest.mark.slow
def test_a_thematic_session_eight_days_ahead_is_not_late(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    plan = council(day_ahead(8))
    plan = replace(plan, session=replace(plan.session, kind="Chuyên đề"))
    clerk = office.opens(plan).visitor(CLERK)
    clerk.open(f"{ONE}/convening/details")
    clerk.follow(clerk.fill_in(f"{ONE}/convening/details", place="Huế", signer="Lý Minh Đạt"))
    assert re.search("Hạn gửi: .*?, 7 ngày trước khai mạc", clerk.text())
    assert f"{ONE}/convening" in clerk.open("/office").text
    assert "quá hạn" not in clerk.text().lower()
    assert "Triệu tập, trước kỳ họp không thường lệ" in clerk.open(ONE).text


def test_the_dates_before_a_regular_session(office_db):
    with office_db.connect() as connection:
        dues = before_opening(connection, Sitting85(council("2026-12-16")).meeting)
        assert {due.rule.code: f"{due.day:%d/%m}" for due in dues} == {
            "petition_report": "16/11",
            "session_notice": "26/11",
            "questioning_report": "26/11",
            "session_documents": "01/12",
            "questioning_topics": "04/12",
            "verification_report": "09/12",
        }


def test_an_election_goes_for_ratification_until_it_is_approved(office_db):
    hall = Electing().planned().named("ct", "An").listed().round("ct").result(y=43, x=30)
    [winner] = hall.election.elected
    approval = {"candidate": winner, "document": "123/QĐ-TTg", "date": "2026-12-20"}
    with office_db.connect() as connection:
        assert [due.day for due in after_votes(connection, hall.meeting)] == [date(2026, 12, 7)]
        hall.given((CLERK, RecordApproval(election=hall.election_id, **approval)))
        assert after_votes(connection, hall.meeting) == []


@pytest.mark.slow
def test_the_clerk_is_told_to_publish_confidence_results(office):
    clerk = office.opens(None, *declared(3)).visitor(CLERK)
    for page in (ONE, "/office"):
        clerk.open(page)
        assert "Publish the confidence results" in clerk.text()
