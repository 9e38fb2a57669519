"""The dates that a session's page shows before the opening and after its ballots."""

from datetime import date

import pytest
from msgspec.structs import replace

from hub.meeting.personnel.election_results import RecordApproval
from office.convening.session_deadlines import after_votes, before_opening, documents_due
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.sentences import CLERK, Sitting85
from tests.office.members.council import council
from tests.office.secretariat import ONE
from tests.office.session.paper.test_misjudged import declared


@pytest.mark.parametrize(("kind", "day"), [("Thường lệ", 3), ("Chuyên đề", 13)])
def test_only_a_regular_session_has_fifteen_days_for_documents(office_db, kind, day):
    meeting = Sitting85().meeting
    meeting = replace(meeting, session=replace(meeting.session, kind=kind))
    with office_db.connect() as connection:
        assert documents_due(connection, meeting, date(2026, 11, 18)).day == date(2026, 11, day)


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
