"""The clerk learns of a stored confidence result that the law in force judges differently."""

import pytest
from sqlalchemy import select

from db.engine import write
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.kit.notices.tables import notice
from office.sessions.session.paper.misjudged import CHECK, NOTICE
from tests.hub.meeting.personnel.ratings import prepared_under_repealed_rule
from tests.hub.meeting.sentences import CLERK, SECRETARY
from tests.office.secretariat import ONE
from tests.office.sessions.session.paper.misjudged_helpers import declared


@pytest.mark.slow
@pytest.mark.parametrize(("low", "told"), [(39, []), (40, [CLERK, "C2", SECRETARY])])
def test_forty_of_78_ballots_are_more_than_half_but_not_of_85_delegates(office, low, told):
    with prepared_under_repealed_rule():
        office.hub.prepare(None, *declared(low))
    with office.tables() as tables:
        for _ in range(2):
            with write(tables) as connection:
                enqueue(connection, CHECK)
            assert Worker(tables, office.hub.doors.settings, [CHECK]).run_due() == 1
        with tables.connect() as connection:
            assert sorted(connection.scalars(select(notice.c.person).filter_by(key=NOTICE))) == told
    office.hub.start()
    clerk = office.visitor(CLERK)
    clerk.open(ONE)
    assert ("Bích 1: More than half rated low" in clerk.text()) is bool(told)
