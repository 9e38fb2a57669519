"""The demonstration's resolutions."""

from collections import Counter

import pytest

from hub.app.operations import create_session
from hub.clock import localtime
from nghitruong.demo.office.resolutions import MAKE
from nghitruong.demo.story import Story, demonstration_plan, shift_dates
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.resolution import resolutions_of
from office.decisions.record.resolutions.store import HUB
from office.kit.changes import change
from office.kit.jobs.worker import Worker
from tests.office.kit.jobs.stored import enqueue_stored

pytestmark = pytest.mark.slow


@pytest.mark.timeout(240)
def test_the_demonstration_has_resolutions_in_several_states(office, papers):
    now = office.hub.clock.now()
    create_session(
        office.hub.engine, Story(shift_dates(demonstration_plan(), localtime(now)), now).tell
    )
    with change(papers.office, HUB, now) as tx:
        enqueue_stored(tx.connection, MAKE, {"session": 1})
    assert Worker(papers.office, papers.settings, [MAKE]).run_due() == 1
    with papers.office.connect() as connection:
        found = resolutions_of(connection, account := account_in(papers.settings, papers.office, 1))
    stages = Counter(one.stage for one in found)
    assert stages == {"signing": 2, "returned": 1, "ready": 1, "open": 2, "textless": 1}
    assert "Xác nhận kết quả bầu" in str(found[0].fragments)
    assert [len(one.revised.edits) for one in found if one.stage == "ready"] == [1]
    assert any("giảm 1,2 điểm" in piece.text for one in found for piece in one.fragments)
    marks = (mark for sitting in account.export.sittings for mark in sitting.attendance)
    away = {mark.person for mark in marks if mark.kind == "absent_excused"}
    assert away
    assert away.isdisjoint(one.person for one in account.export.questions)
    assert found[0].signer.capacity == "CHỦ TỊCH"
