"""What `test_real_session.py` shares with other tests."""

import asyncio
from typing import Any

import pytest

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import Choice, Form
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.sitting.rooms import AppointPresiding
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting, ResumeSitting, SuspendSitting
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, RepeatVote
from nghitruong.demo.screen import Refusal
from tests.hub.real_session import People

FOR, AGAINST, ABSTAIN = Choice.FOR, Choice.AGAINST, Choice.ABSTAIN
ABSENT = 4
BY_CLOCK = ("i38", "i44", "i56")
ANNULLED, WITHOUT_QUORUM = "i40", "i35"


def choice_of(place: int, vote: int) -> Choice:
    """Return what somebody presses in a vote: mostly for, in no simple order."""
    return (FOR, FOR, FOR, AGAINST, FOR, FOR, ABSTAIN, FOR)[(place * 7 + vote * 3) % 8]


class Course:
    """How the session goes, item by item; what each pressed last is kept for the end."""

    def __init__(self, people: People) -> None:
        self.people = people
        self.agenda: dict[str, dict[str, Any]] = {}
        self.here: list[str] = []
        self.pressed: dict[str, dict[str, Choice]] = {}
        self.annulled = ""

    async def run(self) -> None:
        """Hold all sittings, then close the session."""
        people = self.people
        self.agenda = people.chair.screen.parts["agenda"]["items"]
        changes: dict[str, bool | int | str] = {"vote_duration": 10, "receipt_grace": 0, "undo": 3}
        await people.secretary.ask(ChangeSettings(changes=changes))
        for sitting in people.chair.screen.parts["session"]["order"]:
            await self.hold(sitting)
        await people.chair.ask(CloseSession())

    async def hold(self, sitting: str) -> None:
        """Check in, open, go through the sitting's items, close."""
        people, items = (
            self.people,
            [item for item in self.agenda.values() if item["sitting"] == sitting],
        )
        self.here = people.delegates[:-ABSENT]
        quorum_later = WITHOUT_QUORUM in (item["id"] for item in items)
        early = self.here[:53] if quorum_later else self.here
        await people.come(sitting, early)
        await people.excused(sitting, tuple(people.delegates[-ABSENT:]))
        await people.chair.ask(OpenSitting(sitting=sitting))
        if items[0]["kind"] == "group_discussion":
            await self.in_groups(items)
            items = []
        for item in items:
            await people.chair.ask(StartItem(item=item["id"]))
            await self.deal_with(item, sitting)
        await people.chair.ask(CloseSitting(sitting=sitting))

    async def deal_with(self, item: dict[str, Any], sitting: str) -> None:
        """Do what an item of its kind is for; reports are only read."""
        kind, name = item["kind"], item["id"]
        if kind in ("plenary_discussion", "questioning"):
            await self.people.discuss(self.here[5 : 5 + 6])
        elif kind == "personnel":
            await self.vote_on_paper(item)
        elif kind == "vote":
            await self.vote_on(item, sitting)
        elif kind == "draft_resolution":
            await self.people.chair.ask(SuspendSitting(sitting=sitting, reason="Giải lao"))
            await self.people.chair.ask(ResumeSitting(sitting=sitting))
        if kind in ("opening", "closing"):
            await self.people.chair.ask(FinishItem(item=name))

    async def in_groups(self, items: list[dict[str, Any]]) -> None:
        """Let all groups discuss at once, each in its room, led by one of its members."""
        leaders = self.here[10 : 10 + len(items)]
        await asyncio.gather(
            *(
                self.in_group(f"to{n}", item["id"], leader)
                for n, (item, leader) in enumerate(zip(items, leaders, strict=True), 1)
            )
        )

    async def in_group(self, room: str, item: str, leader: str) -> None:
        await self.people.secretary.ask(AppointPresiding(room=room, to=leader))
        async with self.people.hub.screen(leader, "desk", room=room) as desk:
            await desk.ask(StartItem(room=room, item=item))
            await desk.ask(FinishItem(room=room, item=item))

    async def vote_on_paper(self, item: dict[str, Any]) -> None:
        vote = await self.people.prepared("Bầu bổ sung", item["id"], Form.PAPER)
        with pytest.raises(Refusal, match="no_quorum") as refused:
            await self.people.chair.ask(OpenVote(vote=vote))
        assert refused.value.values == {"present": 53, "needed": 54, "total": 80}
        await self.people.come("B5", self.here[53:])
        await self.people.chair.ask(OpenVote(vote=vote))
        await self.people.on_paper(vote, 70, 6)

    async def vote_on(self, item: dict[str, Any], sitting: str) -> None:
        """Hold the vote of an item: by hands, named and closed by hand or clock, or twice."""
        people, name = self.people, item["id"]
        if name == "i3":
            vote = await people.prepared(item["title"], name, Form.HANDS)
            await people.chair.ask(OpenVote(vote=vote))
            await people.by_hands(vote, 74, 2)
            return
        by_clock = name in BY_CLOCK
        vote = await people.prepared(item["title"], name, seconds=20 if by_clock else None)
        await people.opened(vote, self.here)
        if name == ANNULLED:
            await people.cast(vote, dict.fromkeys(self.here[:9], AGAINST))
            vote = await self.again(vote)
        await self.cast(vote, len(self.pressed))
        await people.declared(vote, by_clock=by_clock)

    async def again(self, vote: str) -> str:
        """Close and annul a vote; return its repetition, opened."""
        chair = self.people.chair
        await chair.ask(CloseVote(vote=vote))
        await chair.ask(AnnulVote(vote=vote, reason="Nhầm dự thảo"))
        self.annulled = vote
        repeated = str((await self.people.secretary.ask(RepeatVote(vote=vote)))["number"])
        await self.people.opened(repeated, self.here)
        return repeated

    async def cast(self, vote: str, which: int) -> None:
        """Let everybody press, the chair too; two forget, three change their minds."""
        ballots = {who: choice_of(n, which) for n, who in enumerate(self.here[:-2])}
        await self.people.cast(vote, ballots)
        changed = dict.fromkeys(self.here[which : which + 3], ABSTAIN)
        await self.people.cast(vote, changed)
        self.pressed[vote] = ballots | changed
