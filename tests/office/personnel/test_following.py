"""The roster follows the results that stand, without a press."""

from datetime import date

import pytest
from msgspec.structs import replace

from db.engine import write
from db.journal import event
from hub.meeting.kinds import Mark
from hub.meeting.state.election_state import Post
from office.kit.changes import change
from office.kit.rights.tables import post
from office.personnel import roster
from office.personnel.following import ResultFollower
from office.personnel.queries import PersonnelBusiness
from office.personnel.tables import entries
from office.record.account_builder import elected_posts
from tests.hub.auth.hall import THE_HUB
from tests.office.admin.audit.rights import RightsWatch
from tests.office.personnel.council import COUNCIL_CHAIR, PAGE, Hall, chairs, roster_of, serve
from tests.office.personnel.test_pages import press

VICE = Post(id="pct", name="Phó Chủ tịch HĐND tỉnh")
EXECUTIVE = Post(id="ub", name="Chủ tịch UBND tỉnh")


def follow(house, hall):
    ResultFollower(house.site).run_once({1: hall.meeting})


def leaders(house):
    roles = {id: one.role for id, one in roster_of(house).items() if one.role != "delegate"}
    rows = house.rows(post, "person", "title")
    return roles | {person: "executive" for person, title in rows if title == "Chủ tịch"}


def three_elections():
    hall, votes = Hall(), {}
    for elected, person in ((COUNCIL_CHAIR, "A7"), (VICE, "A8"), (EXECUTIVE, "A9")):
        votes[person] = hall.elects(elected, person).vote_id
    return hall, votes


def test_the_log_names_who_declared_or_annulled_a_result(backoffice):
    def follow_with(actor, **row):
        blank = {"command_id": "", "body": b"", "salt": b"", "digest": b""}
        with write(backoffice.doors.engine) as connection:
            connection.execute(event.insert().values(meeting=1, actor=actor, **row, **blank))
        watch.begin(backoffice.site)
        follow(backoffice, hall)
        assert watch.unlogged(backoffice.site, actor) == []
        assert "A7" in {right.person for right in watch.changed}

    hall, watch = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7")), RightsWatch()
    vote = hall.vote_id
    follow_with("A1", number=1, at=hall.meeting.votes[vote].declared_at, name="ResultDeclared")
    number = hall.annuls(vote).meeting.votes[vote].annulled_event
    follow_with("A2", number=number, at=0, name="VoteAnnulled")


def test_an_annulment_undoes_only_its_own_result(backoffice):
    hall, votes = three_elections()
    follow(backoffice, serve(backoffice, hall))
    assert leaders(backoffice) == {"A7": "chair", "A8": "vice_chair", "A9": "executive"}
    others = [row for row in backoffice.rows(post, "id", "person") if row[1] in ("A8", "A9")]
    follow(backoffice, hall.annuls(votes["A7"]))
    assert leaders(backoffice) == {"A1": "chair", "A8": "vice_chair", "A9": "executive"}
    assert set(others) < set(backoffice.rows(post, "id", "person"))
    follow(backoffice, hall.annuls(votes["A9"]).elects(COUNCIL_CHAIR, "A6"))
    assert leaders(backoffice) == {"A6": "chair", "A8": "vice_chair"}


@pytest.mark.slow
def test_results_that_an_earlier_release_entered_together_are_told_apart(backoffice):
    hall, votes = three_elections()
    serve(backoffice, hall)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for decision in PersonnelBusiness(tx.connection, 1, hall.meeting).decisions:
            roster._apply(tx, decision, roster.plan_update(tx.connection, decision))
            tx.insert(entries, session=1, decision=decision.key, change=tx.id)
    follow(backoffice, hall.annuls(votes["A9"]))
    assert leaders(backoffice) == {"A7": "chair", "A8": "vice_chair"}


@pytest.mark.slow
def test_an_annulled_relief_does_not_make_two_chairs(backoffice):
    hall = Hall().adopts("Cho thôi giữ chức vụ Chủ tịch HĐND tỉnh đối với ông Nguyễn Văn A1")
    relief = hall.vote_id
    follow(backoffice, serve(backoffice, hall))
    assert chairs(backoffice) == []
    follow(backoffice, hall.elects(COUNCIL_CHAIR, "A7"))
    election = hall.vote_id
    follow(backoffice, hall.annuls(relief))
    assert chairs(backoffice) == ["A7"]
    follow(backoffice, hall.annuls(election))
    assert chairs(backoffice) == ["A1"]


@pytest.mark.slow
def test_a_post_that_was_changed_by_hand_is_left_to_the_clerk(backoffice):
    hall, clerk = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7")), backoffice.clerk
    follow(backoffice, hall)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.update(post, max(backoffice.rows(post, "id"))[0], last_day=date(2027, 1, 31))
    follow(backoffice, hall.annuls())
    assert chairs(backoffice) == ["A7"]
    assert "Sửa danh sách: một kết quả" in clerk.open("/office").text
    press(clerk, f"{PAGE}/restore", by_hand="1")
    assert "Sửa danh sách: một kết quả" not in clerk.open("/office").text


@pytest.mark.slow
def test_a_rehearsal_changes_no_post(backoffice):
    hall = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7"))
    hall.meeting = replace(hall.meeting, mark=Mark.REHEARSAL)
    follow(backoffice, hall)
    assert chairs(backoffice) == ["A1"]


def test_the_minutes_know_who_was_elected_by_a_result_that_stands():
    hall, votes = three_elections()
    hall.annuls(votes["A9"])
    posts = elected_posts(hall.meeting, {votes["A7"], votes["A9"]})
    assert posts == {"A7": (COUNCIL_CHAIR.name,)}
