"""An election of lay judges fills the longest ballot, which the box and a frame must carry."""

import pytest
from msgspec import json
from msgspec.structs import asdict, replace

from db.box import SecretBox
from db.box_keys import BoxName, KeyFolder
from db.engine import write
from hub.meeting.personnel.elections import PlanElection
from hub.meeting.personnel.sheet_ballots import DropSheet, paper_of_sheet
from hub.meeting.personnel.sheet_counts import EnterSheets
from hub.meeting.personnel.sheets import SheetStyle
from hub.socket import MAX_FRAME_BYTES
from tests.db.secret_vote import KEYS, NUMBER, new_record
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.personnel.helpers import COURT, NAMES
from tests.hub.meeting.sentences import CLERK

UNMARKED, LAST_STRUCK = "-" * 500, "-" * 499 + "x"


def listed(count: int) -> Electing:
    hall = Electing().planned(COURT, style=SheetStyle.STRIKE)
    return hall.named("court", *NAMES[:count]).listed()


def test_five_hundred_names_are_voted_on_one_ballot(tmp_path) -> None:
    hall = listed(500).round("court").result(**{UNMARKED: 2, LAST_STRUCK: 41})
    assert hall.elected() == NAMES[:499]

    box, engine = SecretBox(KeyFolder(tmp_path / KEYS)), new_record(tmp_path)
    ballots = [DropSheet(vote=hall.vote_id, marks=marks).sealed_ballot() for marks in hall.sheets]
    assert len({len(ballot.content) for ballot in ballots}) == 1
    with write(engine) as connection:
        box.store(connection, NUMBER, *ballots)
        count = box.count_sheets(connection, BoxName(NUMBER, hall.vote_id), hall.vote.sheet)
    engine.dispose()
    assert (count.valid, count.lines) == (43, hall.vote.sheet_tally.lines)

    entry = EnterSheets(vote=hall.vote_id, **asdict(hall.vote.sheet_tally))
    assert len(json.encode(entry)) < MAX_FRAME_BYTES * 0.6  # leaves room for longer figures


def test_one_more_name_or_seat_is_refused() -> None:
    hall = listed(501)
    assert hall.refusal(CLERK, hall.ballot("court"), "sheet_lines") == {"least": 1, "most": 500}
    plan = PlanElection(title="Bầu Hội thẩm nhân dân", posts=(replace(COURT, seats=501),))
    assert hall.refusal(CLERK, plan, "post_seats") == {"least": 1, "most": 500}


@pytest.mark.parametrize(("lines", "length"), [(1, 134), (100, 134), (101, 518), (500, 518)])
def test_a_short_ballot_has_the_length_that_stored_boxes_hold(lines: int, length: int) -> None:
    assert len(paper_of_sheet("y" * lines)) == length
