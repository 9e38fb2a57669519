"""What is typed into the forms that the gold key opens, and what counters enter."""

from collections.abc import Callable
from random import Random

import msgspec
from msgspec.structs import replace

from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.base import Command
from hub.meeting.kinds import Form, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.personnel.offices import parse_posts
from hub.meeting.personnel.sheet_counts import EnterSheets
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import LineTally, SheetLine, SheetMark
from hub.meeting.questioning.question_groups import AdoptGroups, ChangeGroup
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.sitting.summaries import SendSummary
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.election_state import Post
from hub.meeting.state.host_state import NoteKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Subject, Vote
from hub.meeting.votes.vote_start import PrepareVote
from hub.meeting.votes.votes import frozen_of, sheet_of
from tests.chair_console.gold.key import Json
from tests.hub.meeting.voting import with_subject

RELIEF = "Miễn nhiệm chức vụ Ủy viên UBND tỉnh đối với ông Hồ Văn Sáu"


def filled_in(form: Json, meeting: Meeting, room: str) -> Command:
    """Return the command of a form in which only what is empty was typed."""
    item = meeting.rooms[room].item
    delegates = tuple(key for key, one in meeting.people.items() if one.mandate)
    if "proposing" in form:
        names = "; ".join(meeting.people[key].name for key in delegates[10:13])
        return PrepareVote(title=f"Ban kiểm phiếu gồm: {names}", item=item, about=THE_BOARD)
    question = form.get("question") or {"title": meeting.items[item].title if item else ""}
    forms: dict[str, Callable[[], Command]] = {
        "prepare": lambda: with_subject(msgspec.convert({"item": item, **question}, PrepareVote)),
        "closing": lambda: CloseSitting(sitting=form["sitting"]["id"]),
        "conclude": lambda: WriteNote(item=item, kind=NoteKind.CONCLUSION, text="Thống nhất"),
        "issueDecision": lambda: _issue_decision(form["item"], meeting),
        "explain": lambda: GiveFloorTo(person=delegates[3]),
        "summary": lambda: SendSummary(room=room, item=form["item"], points=("Ý",), opinions=1),
        "relief": lambda: PrepareVote(
            title=RELIEF,
            item=item,
            form=Form.PAPER,
            about=Subject(kind=SubjectKind.RELIEF, part="Hồ Văn Sáu"),
        ),
        "persons": lambda: PrepareRating(title="Phiếu", item=item, persons=(SheetLine(name="An"),)),
        "election": lambda: _of_election(form, meeting),
    }
    return forms[form["is"]]()


def _issue_decision(item: str, meeting: Meeting) -> Command:
    groups = (one for one in meeting.questioning.groups.values() if one.stage != "dropped")
    group = next(one for one in groups if one.item in (item, None))
    if group.item:
        return AdoptGroups(groups=(group.id,), decision="Nhất trí")
    return ChangeGroup(
        group=group.id, title=group.title, respondents=group.respondents, item=item, reason="Xếp"
    )


def _of_election(form: Json, meeting: Meeting) -> Command:
    if form["form"] == "plan":
        title = meeting.items[form["item"]].title
        typed = (Post(id="p1", name="Ủy viên", seats=2, proposer="Chủ tịch"),)
        posts = parse_posts(title) if "xã" in title else typed
        return PlanElection(title="Bầu", posts=posts, item=form["item"])
    election = meeting.elections[form["election"]["id"]]
    if form["form"] == "ballot":
        parts = tuple(post.id for post in election.posts if election.free(post.id))
        return PrepareElection(title="Bầu", election=election.id, parts=parts, item=election.item)
    post = next(one for one in election.posts if len(election.standing(one.id)) < one.seats)
    nomination = Nominate(election=election.id, post=post.id, name=f"Lê Văn {meeting.number}")
    if not post.delegates_only:
        return nomination
    person = meeting.people[
        f"A{20 + sum(len(one.candidates) for one in meeting.elections.values())}"
    ]
    return replace(nomination, name=person.name, person=person.id)


def counted(vote: Vote, chance: Random) -> EnterSheets:
    """Return a count in which the first is elected, and others may need another ballot."""
    present, lines = frozen_of(vote).present, []
    for row, _ in enumerate(sheet_of(vote).lines):
        yes = chance.choice((present, 20)) if row or not vote.election else present
        marks = {SheetMark.CHOSEN: yes, SheetMark.NOT_CHOSEN: present - yes}
        rated = {SheetMark.HIGH: yes, SheetMark.CONFIDENCE: 0, SheetMark.LOW: present - yes}
        lines.append(LineTally(counts=marks if vote.election else rated))
    return EnterSheets(
        vote=vote.id, issued=present, returned=present, valid=present, invalid=0, lines=tuple(lines)
    )
