"""What is typed into the forms that the gold key opens, and what counters enter."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec

from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.kinds import Form
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.personnel.sheet_counts import EnterSheets
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import LineTally, SheetLine, SheetMark
from hub.meeting.questioning.question_groups import AdoptGroups, ChangeGroup
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.sitting.summaries import SendSummary
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.election_state import Post
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_start import PrepareVote
from hub.meeting.votes.votes import frozen_of, sheet_of

if TYPE_CHECKING:
    from collections.abc import Callable
    from random import Random

    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote
    from tests.chair_console.gold.key import Json

RELIEF = "Miễn nhiệm chức vụ Ủy viên UBND tỉnh đối với ông Hồ Văn Sáu"


def filled_in(form: Json, meeting: Meeting, room: str) -> Command:
    """Return the command of a form in which only what is empty was typed."""
    item = meeting.rooms[room].item
    if "proposing" in form:
        return PrepareVote(title="Ban kiểm phiếu", item=item, about=THE_BOARD)
    delegates = tuple(key for key, one in meeting.people.items() if one.mandate)
    agreed = next((step.vote for step in next_steps(meeting, room) if step.vote), "")
    forms: dict[str, Callable[[], Command]] = {
        "prepare": lambda: msgspec.convert({"item": item, **form["question"]}, PrepareVote),
        "closing": lambda: CloseSitting(sitting=form["sitting"]["id"]),
        "committee": lambda: ChooseCommittee(members=delegates[10:13], vote=agreed),
        "issueDecision": lambda: _issue_decision(form["item"], meeting),
        "explain": lambda: GiveFloorTo(person=delegates[3]),
        "summary": lambda: SendSummary(room=room, item=form["item"], points=("Ý",), opinions=1),
        "relief": lambda: PrepareVote(title=RELIEF, item=item, form=Form.PAPER),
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
        post = Post(id="p1", name="Ủy viên", seats=2, proposer="Chủ tịch")
        return PlanElection(title="Bầu", posts=(post,), item=form["item"])
    key, item = form["election"]["id"], form["election"]["item"]
    if form["form"] == "nominate":
        return Nominate(election=key, post="p1", name=f"Lê Văn {meeting.number}", by="Chủ tịch")
    return PrepareElection(title="Bầu", election=key, parts=("p1",), item=item)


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
