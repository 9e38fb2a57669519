"""A task shows the thread through its source, and leads back into the hall."""

import pytest

from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.passages import Origin
from office.kit.changes import change
from office.kit.rights.bodies import Body
from office.oversight.ledger.suggestions import Link
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import links, promises
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CLERK
from tests.hub.web.guests import where
from tests.office.casework.petitions.likeness.said import DAY, raised
from tests.office.casework.tasks.sitting import session
from tests.office.oversight.ledger import hall

pytestmark = pytest.mark.slow


def origin(subject: str) -> Origin:
    return Origin(source=subject.partition(":")[0], subject=subject, source_title="Nguồn")


def test_each_source_shows_the_other_steps_of_its_thread(shop):
    house = shop.house
    hall.hold(house.doors.engine)
    follow(house.office, house.doors.settings)
    hall.issue(house.office, "q")
    ((promise, question),) = house.rows(promises, "id", "question")
    petition, lone = raised(house.office, "Sớm làm kè"), raised(house.office, "Sửa cầu")
    with shop.change() as tx:
        for link in (Link(question, petition), Link(promise, None, "1:q", "2")):
            tx.insert(links, **link._asdict(), agreed=True)
    steps = ("Điều 2, Nghị quyết 1/NQ-HĐND", "“Hoàn thành kè", ": Kè sông Trầm", "1 kiến nghị cử")
    for subject, shown in (
        ("resolution:1:q:2", [False, True, True, True]),
        (f"promise:{promise}", [True, False, True, True]),
        (f"petition:{petition}", [True, True, True, False]),
        ("resolution:1:q:1", [False] * 4),
        (f"petition:{lone}", [False] * 4),
    ):
        house.clerk.open(f"/office/tasks/{shop.give(origin=origin(subject))}")
        assert [it in house.clerk.text() for it in steps] == shown, subject


def test_looking_back_leads_to_the_moment_or_says_that_there_is_none(office):
    plan, script = session()
    clerk = office.opens(plan, *script).visitor(CLERK)
    heard, _ = office.meeting().questioning.promises
    subjects = (f"promise:1:{heard}", "resolution:1:r:1", "promise:1:1", "resolution:1:q:1")
    with office.tables() as tables, change(tables, THE_HUB, hall.NOW) as tx:
        for subject in subjects:
            give(tx, origin(subject), NewTask(title="Làm kè", lead=Body("Sở Xây dựng"), due=DAY))
    clerk.open("/office/tasks/1")
    assert 'href="/office/tasks/1/moment"' in clerk.page
    answers = [clerk.open(f"/office/tasks/{task}/moment") for task in (1, 2, 3, 4)]
    assert [it.status_code for it in answers] == [303, 303, 400, 400]
    assert where(answers[0]) == f"/office/sessions/1/replay?event={heard}"
    assert int(where(answers[1]).partition("event=")[2]) == office.meeting().number - 2
