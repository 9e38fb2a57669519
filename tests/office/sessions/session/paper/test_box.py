"""The counting minutes of an electronic secret vote."""

import pytest

from hub.app.operations import enrol
from office.sessions.session.paper.minutes import counted_of
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.records import SECRET_CHOICES, Recorded
from tests.office.decisions.record.archive.sessions import Held, stored
from tests.office.secretariat import Secretariat
from tests.office.sessions.session.paper.views_helpers import PAPER, printed


@pytest.mark.slow
def test_a_declared_box_is_offered_and_printed_with_its_counts(office: Secretariat) -> None:
    record = Held()
    stored(office.hub.data, record)
    enrol(office.hub.doors, record.meeting, office.hub.clock.now())
    office.hub.start()
    vote = next(iter(record.meeting.votes.values()))
    assert vote.tally
    assert vote.title in office.visitor("C1").open(PAPER).text
    said = printed(office, CHAIR, "minutes", f"?vote={vote.id}")
    assert all(one in said for one in (vote.title, f"{len(SECRET_CHOICES)} ballots"))
    assert f"For {vote.tally.in_favour} " in said.replace(":", "")


def test_a_box_that_is_only_counted_is_on_no_paper() -> None:
    record = Recorded()
    record.opened()
    vote = record.counted(record.secret())
    assert counted_of(record.meeting.votes[vote], counts=True) is None
