"""A body's rules are saved in the browser, and reach its unopened meetings."""

from datetime import date, timedelta

import pytest

from hub.meeting.people import Role
from hub.meeting.state.host_state import BodyRules, Threshold
from office.kit.changes import change
from office.kit.rights.tables import post
from office.oversight.supervision.tables import members, supervisions
from office.sessions.meetings.queries import list_bodies
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CLERK
from tests.office.backoffice import BackOffice
from tests.office.secretariat import Secretariat
from tests.office.sessions.meetings.council import LEGAL, STANDING, Council
from tests.support.servers import wait_until

pytestmark = pytest.mark.slow


@pytest.mark.both_databases
def test_rules_are_checked_and_saved(backoffice: BackOffice) -> None:
    backoffice.committee()
    path = "/office/bodies/committee/1"
    clerk = backoffice.clerk
    clerk.open("/office/bodies")
    assert path in clerk.page
    for wrong in ({"majority": "none"}, {"secretary": "nobody"}, {"first_speech": "1"}):
        clerk.open(path)
        assert clerk.fill_in(path, **wrong).status_code == 400
    for fields in (
        {"quorum": "two_thirds", "invited": "Sở A\n\nSở A\nSở B"},
        {"office_serves": "no"},
    ):
        clerk.open(path)
        clerk.follow(clerk.fill_in(path, **fields))
    assert path not in clerk.page
    with backoffice.office.connect() as connection:
        saved = list_bodies(connection, date(2027, 1, 1))["committee:1"].rules
    assert saved == BodyRules(
        quorum=Threshold.TWO_THIRDS,
        invited=("Sở A", "Sở B"),
        office_serves=False,
        guests_first=False,  # a committee's defaults: Resolution 103/2025, Art. 28(2)
        always_votes=True,
    )


def test_a_supervision_team_is_a_body_until_it_closes(backoffice: BackOffice) -> None:
    day = date(2027, 1, 1)
    texts = dict.fromkeys(("owner", "title", "scope", "basis", "kind", "overseer", "remark"), "x")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        key = tx.insert(supervisions, first_day=day, last_day=day, closed_on=day, **texts)
        for person, rank in {"M": "member", "D": "deputy", "": "member", "H": "head"}.items():
            tx.insert(members, supervision=key, person=person, rank=rank, name="", title="")
        team = list_bodies(tx.connection, day - timedelta(days=1))[f"team:{key}"]
        assert (team.members, team.heads) == (("H", "D", "M"), ("H", "D"))
        assert not list_bodies(tx.connection, day)


def test_the_standing_committee_invites_the_executive_and_the_front(office: Secretariat) -> None:
    plan = Council(office).plan(STANDING)
    assert [person.id for person in plan.people if Role.INVITEE in person.roles] == ["X5", "X7"]
    assert [person.id for person in plan.people if Role.PRESIDIUM in person.roles] == ["A1", "A2"]
    assert plan.host.rules.quorum is Threshold.TWO_THIRDS


def test_only_unopened_meetings_follow_posts_and_rules(office: Secretariat) -> None:
    council = Council(office)
    running = council.running(LEGAL)
    soon, later = (council.planned(LEGAL, starts=council.now + timedelta(days=n)) for n in (1, 9))
    office.hub.start()
    with office.tables() as engine, change(engine, THE_HUB, office.hub.clock.now()) as tx:
        row = tx.connection.execute(post.select().filter_by(unit=2, person="A10")).one()
        tx.update(post, row.id, last_day=council.now.date() + timedelta(days=5))
    path = "/office/bodies/committee/2"
    for outsider in ("A12", "A20"):
        assert "Ban Pháp chế</h1>" not in office.visitor(outsider).browser.get(path).text
    head = office.visitor("A10")
    head.open(path)
    assert "Ban Pháp chế</h1>" in head.page
    head.follow(head.fill_in(path, quorum="two_thirds", first_speech="240"))

    def refreshed() -> bool:
        outlines = council.schedule().outlines
        return all(outlines[number].host.rules.quorum == "two_thirds" for number in (soon, later))

    wait_until(refreshed, 60)
    meetings = [office.meeting(number) for number in (running, soon, later)]
    assert [one.host.rules.quorum for one in meetings] == ["majority", "two_thirds", "two_thirds"]
    assert [one.rooms["hall"].presiding for one in meetings] == ["A10", "A10", "A11"]
    wait_until(lambda: office.meeting(later).settings.first_speech == 240, 60)
    assert [office.meeting(number).settings.first_speech for number in (1, running, soon)] == [
        420,
        420,
        240,
    ]
    assert [council.plan(body).settings.first_speech for body in (LEGAL, STANDING)] == [240, 420]
    assert "A10" not in meetings[2].people
    clerk = office.visitor(CLERK)
    clerk.open("/office/prepare")
    assert "/office/sessions/1/" in clerk.page
    assert f"/office/sessions/{running}/" not in clerk.page
