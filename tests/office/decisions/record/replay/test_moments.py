"""Finding a moment: by event, by a typed time, and in journals of every kind."""

import json
from datetime import date
from pathlib import Path

import pytest

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import SECOND
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.floor import GiveFloorTo
from office.decisions.record.replay import checkpoints
from office.decisions.record.replay.scrubber import MomentFormatter
from office.decisions.record.replay.seek import moment_on
from office.decisions.record.replay.shapes import ReplayQuery, Screen
from office.decisions.record.replay.time_parser import parse_typed_time
from tests.hub.golden.journals import FOLDER, lines_of, steps
from tests.hub.meeting.sentences import CHAIR, CLERK, START
from tests.hub.record.records import Recorded
from tests.office.decisions.record.replay.looking import (
    AS_ADMINISTRATOR,
    AS_SECRETARY,
    Past,
    stored,
)

HOUR = 3600 * SECOND
JOURNALS = sorted(one for one in FOLDER.glob("*.jsonl") if ".seen" not in one.name)


@pytest.fixture(scope="module")
def past() -> Past:
    """Sittings on 30 November 2026 from 07:53 to 10:53, and on the next day from 13:53."""
    assert f"{localtime(START):%Y-%m-%d %H:%M}" == "2026-11-30 07:53"
    record = Recorded()
    record.opened()
    record.ask(CHAIR, StartItem(item="2"), GiveFloorTo(person="A5"))
    record.now += 3 * HOUR
    record.ask(CHAIR, FinishItem(item="2"), StartItem(item="3"))
    record.named()
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    record.ask(CLERK, AddRoom(id="to1", name="Tổ 1", kind="group"))
    record.now += 27 * HOUR
    record.opened("B2")
    record.now += 2 * HOUR
    record.ask(CHAIR, CloseSitting(sitting="B2"))
    return Past(record)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((one, "30/11 10:42:00") for one in ("10:42", "10h42", " 10 giờ 42", "10.42", "1042")),
        *((one, "30/11 10:42:00") for one in ("10h42 30.11", "30-11 10 giờ 42", "30.11 10.42")),
        *((one, "30/11 07:53:20") for one in ("30.11", "30-11", "30.11.")),
        *((one, "01/12 13:53:28") for one in ("1.12", "01.12")),
        ("10.11", "30/11 10:11:00"),
        ("10.11 30.11", "30/11 10:11:00"),
        ("14.05 1.12", "01/12 14:05:00"),
        ("10 : 42", "30/11 10:42:00"),
        ("2:30 1/12", "01/12 14:30:00"),
        ("02:30 1/12", "01/12 02:30:00"),
        ("10:42:15", "30/11 10:42:15"),
        ("10:42 1/12", "01/12 10:42:00"),
        ("3 giờ chiều", "01/12 15:00:00"),
        ("30/11/2026", "30/11 07:53:20"),
        ("chiều 1/12", "01/12 13:53:28"),
        ("2026-11-30T10:42", "30/11 10:42:00"),
        ("2026-11-30T03:42:07.000Z", "30/11 10:42:07"),
    ],
)
def test_a_time_is_read_as_people_type_it(past: Past, typed: str, meant: str) -> None:
    assert f"{localtime(past.moment(typed=typed).hour):%d/%m %H:%M:%S}" == meant


@pytest.mark.parametrize(
    ("typed", "why"),
    [
        *((one, "unreadable") for one in ("hôm nọ", "25:70", "25:70 30/11", "31/11", "T")),
        ("2/12", "no_sitting"),
        ("25.12", "no_sitting"),
        ("10h42 9.11", "too_early"),
        ("6:00 30/11", "too_early"),
        ("0001-01-01T00:00", "too_early"),
        ("9999-12-31T23:59", "not_yet"),
    ],
)
def test_a_time_that_is_none_is_refused_with_its_cause(past: Past, typed: str, why: str) -> None:
    with pytest.raises(UserError, match=f"replay.{why}"):
        past.moment(typed=typed)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("hôm qua 10h42", "01/12 10:42"),
        ("10:42 hom kia", "30/11 10:42"),
        ("3h chiều qua", "01/12 15:00"),
    ],
)
def test_yesterday_is_counted_from_today(typed: str, meant: str) -> None:
    hour = parse_typed_time(typed, (), shown=date(2026, 11, 29), today=date(2026, 12, 2))
    assert f"{localtime(hour):%d/%m %H:%M}" == meant


def test_between_two_events_the_clock_stands_at_the_time_that_was_asked(past: Past) -> None:
    moment = past.moment(typed="10:42")
    welcome, snapshot = json.loads(moment.picture.frames)
    assert f"{localtime(welcome['now']):%H:%M:%S}" == "10:42:00"
    assert snapshot["parts"]["floor"]["speech"]["person"] == "A5"
    assert moment.by_hour
    assert [one.mark for one in moment.scrubber.items] == ["2", "3"]
    assert [len(one) for one in (moment.scrubber.speeches, moment.scrubber.votes)] == [1, 1]


def test_a_row_of_ballots_is_one_step_and_the_last_result_comes_first(past: Past) -> None:
    moment = past.moment()
    kinds = {line.kind.split()[1]: line for line in moment.rows}
    assert kinds["ResultDeclared"].number == moment.number
    assert kinds["BallotCast"].count == 63
    assert past.moment(kinds["VoteOpened"].number).steps["next_event"] == kinds["BallotCast"].number
    assert (moment.steps["next_vote"], past.moment(1).steps["next_vote"]) == (0, moment.number)


def test_every_link_leads_back_to_its_moment(past: Past) -> None:
    for number in range(1, past.last + 1):
        link = MomentFormatter(
            past.moment(number), ReplayQuery(visitor=AS_SECRETARY), "", "vi"
        ).link()
        kind, _, value = link[1:].partition("=")
        assert (int(value) if kind == "event" else past.moment(typed=value).number) == number


def test_what_did_not_exist_then_is_said_to_be_missing(past: Past) -> None:
    assert past.moment(2, room="to1").picture.withheld == "no_room"
    assert past.moment(2, screen=Screen.TABLET, person="C1").picture.withheld == "no_tablet"


@pytest.mark.slow
@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_every_stored_journal_is_looked_back_at_with_few_checkpoints(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(checkpoints, "STRIDE", 2)
    monkeypatch.setattr(checkpoints, "MOST_CHECKPOINTS", 8)
    lines, wound = list(lines_of(path)), stored(path)
    assert len(wound.checkpoints) <= 8
    secret = frozenset(wound.end.agenda[:1])
    for _, meeting in list(steps(lines))[:: -max(1, len(lines) // 5)]:
        assert wound.meeting_at(meeting.number) == meeting
        looks = [(AS_ADMINISTRATOR, Screen.HALL), *((AS_SECRETARY, one) for one in Screen)]
        for visitor, screen in looks:
            sought = ReplayQuery(
                visitor=visitor, screen=screen, person="A5", event=meeting.number, secret=secret
            )
            moment = moment_on(wound, sought)
            assert all(map(MomentFormatter(moment, sought, "", "vi").label, moment.rows))


def test_a_sitting_that_was_closed_days_later_ends_with_its_business() -> None:
    record = Recorded()
    record.opened()
    record.now += HOUR
    record.ask(CHAIR, StartItem(item="2"), FinishItem(item="2"))
    finished = record.now
    record.now += 50 * HOUR
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    assert Past(record).moment().scrubber.shown.until == finished
