"""The demonstration's resolutions."""

from collections import Counter

import pytest

from hub.app.making import new_session
from hub.clock import hall_time
from hub.demo.story import Story, demonstration_plan, moved
from office.kit.changes import change
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.record.reading import account_in
from office.record.resolutions.demo import MAKE
from office.record.resolutions.records import HUB
from office.record.resolutions.resolution import resolutions_of

pytestmark = pytest.mark.slow


@pytest.mark.timeout(240)
def test_the_demonstration_has_resolutions_in_several_states(office, papers):
    now = office.hub.clock.now()
    new_session(office.hub.engine, Story(moved(demonstration_plan(), hall_time(now)), now).tell)
    with change(papers.office, HUB, now) as c:
        enqueue(c.connection, MAKE, {"session": 1})
    assert Worker(papers.office, papers.settings, [MAKE]).run_due() == 1
    with papers.office.connect() as connection:
        found = resolutions_of(connection, account := account_in(papers.settings, papers.office, 1))
    stages = Counter(one.stage for one in found)
    assert stages == {"signing": 2, "returned": 1, "ready": 1, "open": 1, "textless": 1}
    assert [len(one.revised.edits) for one in found if one.stage == "ready"] == [1]
    assert any("giảm 1,2 điểm" in piece.text for one in found for piece in one.pieces)
    marks = (mark for sitting in account.export.sittings for mark in sitting.attendance)
    away = {mark.person for mark in marks if mark.kind == "absent_excused"}
    assert away
    assert away.isdisjoint(one.person for one in account.export.questions)
    assert found[0].signer.capacity == "CHỦ TỊCH"
