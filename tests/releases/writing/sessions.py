"""Adds two closed sessions, a coming one and three held meetings to the demonstration."""

from contextlib import closing
from datetime import datetime, time, timedelta
from unittest.mock import patch

from msgspec.structs import replace

from hub.app.operations import create_session
from hub.auth.service import SECOND
from hub.clock import localtime
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.kinds import AttendanceKind, Choice, Form, ItemKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import ProposeGroup
from hub.meeting.questioning.questions import AskInWriting, SortQuestion
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item, Sitting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.meeting.votes.vote_subjects import of_candidates
from hub.settings import Settings
from nghitruong.app.application import Application
from nghitruong.demo.office import meetings
from nghitruong.demo.story import demonstration_plan
from tests.office.decisions.record.minutes.desk import last
from tests.releases.serving import CLERK

CHAIR, SECRETARY, ELECTED = "HG001", "HG006", "HG010"
# The demonstration has a session under way, and six meetings of other bodies.
CURRENT, HEARING, STANDING = 1, 6, 7
FIRST, SECOND_HELD, COMING, STANDING_HELD, HEARING_HELD, APPRAISAL_HELD = range(8, 14)
QUESTIONING = Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B1")
CLOSING = Item(id="end", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B1")
VOTES = {
    "plain": "Thông qua dự thảo Nghị quyết về kế hoạch trồng rừng",
    "normative": "Thông qua dự thảo Nghị quyết quy định mức hỗ trợ trồng rừng",
    "closed": "Thông qua dự thảo Nghị quyết về kế hoạch sơ tán",
}
SECRET_ITEMS = {
    CURRENT: ("i17",),
    FIRST: ("plain",),
    SECOND_HELD: ("q", "normative", "ns"),
    COMING: ("q",),
    **dict.fromkeys((HEARING, STANDING_HELD, HEARING_HELD, APPRAISAL_HELD), ("1",)),
}


def secret_items(office):
    """Return the session and the id of each item that a paper tells of."""
    drafted = (item for item in office.meeting(COMING).items.values() if "bán trú" in item.title)
    marked = [(session, item) for session, items in SECRET_ITEMS.items() for item in items]
    return [*marked, (COMING, next(drafted).id)]


def add_sessions(data):
    with closing(Application(Settings(data_dir=data, tls=False, media="off"))) as app:
        now = app.clock.now()
        for number, days, commands in ((1, -60, _first), (2, -30, _second), (4, 45, _coming)):
            starts = datetime.combine(localtime(now).date() + timedelta(days), time(8), HALL_ZONE)
            _record(app.engine, _Script(number, starts), commands, now)
        app.load()
        held = [sample._replace(days=-3) for sample in meetings.SAMPLES if sample.days < 0]
        with patch.object(meetings, "SAMPLES", held):  # the demonstration's have their papers
            meetings.add_demo_meetings(app.site)


class _Script:
    """Yields one session's commands, each with its sender. `meeting` is the state so far."""

    def __init__(self, number, starts):
        self.number, self.starts, self.meeting = number, starts, None

    def plan(self, *items):
        usual, day = demonstration_plan(), str(self.starts.date())
        name = f"Kỳ họp thứ {self.number} HĐND tỉnh Hương Giang khóa XIX"
        session = replace(usual.session, name=name, number=str(self.number), starts=day, ends=day)
        hours = {"B1": ("08:00", "11:30"), "B2": ("14:00", "17:00")}
        sittings = tuple(
            Sitting(id=id, title=f"Buổi {id[1]}", starts=f"{day}T{starts}", ends=f"{day}T{ends}")
            for id, (starts, ends) in hours.items()
            if any(item.sitting == id for item in items)
        )
        parts = {"items": items, "office_holders": (), "issue_groups": ()}
        yield (
            HUB_ACTOR,
            PlanSession(plan=replace(usual, session=session, sittings=sittings, **parts)),
        )

    @property
    def present(self):
        people = self.meeting.people.values()
        return tuple(person.id for person in people if person.mandate and person.room == HALL)[:60]

    def open(self, sitting, closed=False):
        kind = AttendanceKind.PRESENT
        yield CLERK, RecordAttendance(sitting=sitting, people=self.present, kind=kind)
        yield CHAIR, OpenSitting(sitting=sitting, closed=closed)

    def vote(self, title, item, **more):
        yield CHAIR, PrepareVote(title=title, item=item, form=Form.NAMED, **more)
        vote = last(self.meeting.votes)
        yield CHAIR, OpenVote(vote=vote)
        for person in self.present:
            yield person, CastBallot(vote=vote, choice=Choice.FOR)
        yield CHAIR, CloseVote(vote=vote)
        yield CHAIR, DeclareResult(vote=vote)

    def adopt(self, item):
        yield CHAIR, StartItem(item=item)
        yield from self.vote(VOTES[item], item)
        yield CHAIR, FinishItem(item=item)

    def elect(self, item):
        """Elect a deputy chair on paper ballots, a result that needs ratification."""
        post = Post(id="p1", name="Phó Chủ tịch HĐND tỉnh", delegates_only=True)
        yield CHAIR, StartItem(item=item)
        yield from self.vote("Thông qua Ban kiểm phiếu", item)
        yield CLERK, ChooseCommittee(members=self.present[-3:], vote=last(self.meeting.votes))
        yield CLERK, PlanElection(title="Bầu Phó Chủ tịch HĐND tỉnh", posts=(post,), item=item)
        election, name = last(self.meeting.elections), self.meeting.people[ELECTED].name
        yield SECRETARY, Nominate(election=election, post=post.id, name=name, person=ELECTED)
        yield from self.vote("Thông qua danh sách", item, about=of_candidates(election))
        yield CLERK, CloseCandidates(election=election, vote=last(self.meeting.votes))
        yield CLERK, PrepareElection(title="Bầu cử", item=item, election=election, parts=(post.id,))
        vote, count = last(self.meeting.votes), len(self.present)
        yield CHAIR, OpenVote(vote=vote)
        tally = LineTally(counts={SheetMark.CHOSEN: count, SheetMark.NOT_CHOSEN: 0})
        figures = {"issued": count, "returned": count, "valid": count, "invalid": 0}
        for counter in (SECRETARY, CLERK):
            yield counter, EnterSheets(vote=vote, lines=(tally,), **figures)
        yield CHAIR, ConfirmSheets(vote=vote)
        yield CHAIR, DeclareResult(vote=vote)
        yield CHAIR, FinishItem(item=item)


def _vote_item(id, sitting="B1"):
    return Item(id=id, title=VOTES[id], kind=ItemKind.VOTE, sitting=sitting)


def _first(script):
    """One resolution is adopted in public, and one behind closed doors."""
    yield from script.plan(_vote_item("plain"), _vote_item("closed", "B2"))
    for sitting, item in (("B1", "plain"), ("B2", "closed")):
        yield from script.open(sitting, closed=item == "closed")
        yield from script.adopt(item)
        yield CHAIR, CloseSitting(sitting=sitting)
    yield CHAIR, CloseSession()


def _second(script):
    """An answer is deferred, a normative resolution is adopted, and a deputy chair is elected."""
    personnel = Item(id="ns", title="Công tác nhân sự", kind=ItemKind.PERSONNEL, sitting="B1")
    yield from script.plan(QUESTIONING, _vote_item("normative"), personnel)
    yield from _list_topic()
    yield "HG027", AskInWriting(to="KM01", topic="Vốn trồng rừng", text="Vì sao chưa giải ngân?")
    [question], [group] = script.meeting.questioning.questions, script.meeting.questioning.groups
    yield CLERK, SortQuestion(question=question, group=group)
    yield from script.open("B1")
    yield CHAIR, StartItem(item=QUESTIONING.id)
    yield CLERK, DeferAnswer(question=question)
    yield CHAIR, FinishItem(item=QUESTIONING.id)
    yield from script.adopt("normative")
    yield from script.elect(personnel.id)
    yield CHAIR, CloseSitting(sitting="B1")
    yield CHAIR, CloseSession()


def _coming(script):
    """Questioning is planned, with one topic."""
    yield from script.plan(QUESTIONING, CLOSING)
    yield from _list_topic()


def _list_topic():
    yield CLERK, ListOfficeHolder(person="KM01", office="Giám đốc", body="Sở Tài chính")
    yield CLERK, ProposeGroup(title="Giải ngân vốn đầu tư công", respondents=("KM01",), item="q")


def _record(engine, script, commands, now):
    starts = min(int(script.starts.timestamp()) * SECOND, now - 60 * SECOND)

    def tell(submit):
        for step, (sender, command) in enumerate(commands(script)):
            script.meeting = submit(CommandContext(sender, starts + step * SECOND // 4), command)

    create_session(engine, tell)
