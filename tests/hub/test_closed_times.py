"""Random sittings go in and out of private: no screen outside and no public export ever tells."""

import random
from collections import Counter
from contextlib import suppress

import pytest
from msgspec.structs import replace

from db.journal import Head
from hub.errors import UserError
from hub.meeting import views
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.base import HALL, SECOND, Command, CommandContext, Event
from hub.meeting.kinds import VoteStage
from hub.meeting.sitting.closed import DecidePrivacy, sits_in_private
from hub.meeting.state.privacy_state import Privacy
from hub.meeting.step import decide
from hub.meeting.viewers import ViewerKind
from hub.record.chronicle import Chronicle
from hub.record.export import export
from hub.record.proof import VerifiedSession
from hub.record.replay import Step
from tests.hub.everything_helpers import Glass, House
from tests.hub.meeting.anybody import Crowd, is_over
from tests.hub.meeting.confidences import Confidences

RUNS, ASKS, LOOK_EVERY = 8, 400, 25
TURNS = 0.04  # how likely the chair closes or opens the doors at each step

pytestmark = pytest.mark.no_cover


class Overheard(House):
    """A house in which every screen is searched for secrets after every event."""

    def __init__(self, chance: random.Random) -> None:
        super().__init__(chance)
        self.confidences, self.chronicle = Confidences(), Chronicle()
        self.chronicle.planned = self.meeting.items
        self.in_private: set[str] = set()

    def happened(self, actor: str, at: int, events: list[Event]) -> None:
        for event in events:
            before, stamp = self.meeting, self.stamp(at, actor)
            super().happened(actor, at, [event])
            self.confidences.hear(event, before, self.meeting)
            self.chronicle.see(Step(stamp, event, before, self.meeting))
            self.in_private |= {type(event).__name__} if sits_in_private(before) else set()
        self.audience.refresh(self.screens[-1])
        for screen in self.screens:
            assert isinstance(screen.connection, Glass)
            for name, part in screen.connection.parts.items():
                told = self.confidences.betrayed(screen.viewer, part)
                assert not told, f"betrayed to {screen.viewer} in {name} at {events}: {told}"

    def turn(self, reason: str) -> None:
        """Close the doors or open them, if the chair can just now."""
        sitting, closed = self.meeting.sitting or "", not sits_in_private(self.meeting)
        with suppress(UserError):
            self.do(DecidePrivacy(sitting=sitting, closed=closed, reason=reason))

    def do(self, command: Command) -> None:
        """Let whoever presides ask something."""
        chair = self.meeting.rooms[HALL].presiding or ""
        self.happened(chair, *decide(self.meeting, CommandContext(chair, self.now), command))

    def looks(self) -> None:
        """Those inside miss nothing, the preview is the wall, a public vote reaches everybody."""
        super().looks()
        meeting, plain = self.meeting, replace(self.meeting, privacy=Privacy())
        for name in set(views.VIEWS) - {"scene"}:
            inside, whole = (
                views.ViewContext(one, HALL, ViewerKind.FLOOR) for one in (meeting, plain)
            )
            expected = without_closed_figures(views.part_json(name, whole), meeting)
            assert unmarked(views.part_json(name, inside)) == unmarked(expected)
        desk, wall = (
            views.ViewContext(meeting, HALL, eyes) for eyes in (ViewerKind.DESK, ViewerKind.HALL)
        )
        for name, previewed in views.part_json("wall", desk).items():
            assert name in ("hidden", "vote") or previewed == views.part_json(name, wall)
        vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
        if vote and vote.stage is VoteStage.OPEN and not sits_in_private(meeting):
            shown = views.part_json("vote", views.ViewContext(meeting, HALL, ViewerKind.REMOTE))
            assert (shown["title"], shown["stage"]) == (vote.title, "open")

    def publish(self) -> None:
        """Search the public export, unless the chair has decided that it tells all."""
        # The house begins with an election that no event has planned.
        planned = {key: one for key, one in self.meeting.elections.items() if key != "bau"}
        meeting = replace(self.meeting, elections=planned)
        made = export(
            VerifiedSession(meeting, Head(0, b""), frozenset()), self.chronicle, public=True
        )
        for name in made.__struct_fields__ if meeting.settings.closed_stops_export else ():
            told = self.confidences.betrayed(ViewerKind.PUBLIC, getattr(made, name))
            assert not told, f"betrayed in the export's {name}: {told}"


def without_closed_figures(shown: object, meeting) -> object:
    """A vote's `standing` results are read to the hall, so a closed one has no figures there."""
    if not isinstance(shown, dict):
        return shown
    result = {key: without_closed_figures(value, meeting) for key, value in shown.items()}
    for vote, standing in result.get("standing", {}).items() if "form" in shown else ():
        if any(period.held(vote) for period in meeting.privacy.veils):
            for field in ("texts", "passed", "in_favour", "base"):
                standing.pop(field, None)
    return result


def unmarked(shown: object) -> object:
    """Return a part without the marks on its votes, which only remembered closed times can give."""
    if not isinstance(shown, dict):
        return shown
    mark = "private" if "form" in shown else None
    if mark and "amendments" in shown:
        shown = shown | {"amendments": [one["id"] for one in shown["amendments"]]}
    return {key: unmarked(value) for key, value in shown.items() if key != mark}


def walk(seed: int, done: Counter[str]) -> Overheard:
    """Let a crowd loose on a sitting whose doors are closed and opened again and again."""
    chance = random.Random(seed)
    house, crowd = Overheard(chance), Crowd(chance, done)
    for number in range(ASKS):
        house.now += chance.choice((1, 1, SECOND, 2 * SECOND, 20 * SECOND))
        if chance.random() < TURNS:
            house.turn(crowd.words())
        elif told := crowd.ask(house.meeting, house.now):
            house.happened(told[0].actor, *told[2:])
        if number % LOOK_EVERY == 0:
            house.looks()
            house.publish()
        if is_over(house.meeting):
            break
    assert house.replayed() == house.meeting
    done.update(crowd.accepted)
    return house


@pytest.mark.slow
@pytest.mark.timeout(300)
async def test_nothing_of_a_closed_time_is_told_at_any_later_moment() -> None:
    done: Counter[str] = Counter()
    unseen = {"VoteOpened", "ResultDeclared", "ItemInserted", "CandidateNominated"}
    unseen |= {"FloorGiven", "MessageSent", "SceneShown", "AgendaChangeProposed"}
    for seed in range(3 * RUNS):  # each new command changes what a seed leads to
        unseen.difference_update(walk(seed, done).in_private)
        if seed + 1 >= RUNS and not unseen:
            break
    assert not unseen


async def test_the_search_finds_secrets_in_what_those_inside_are_shown() -> None:
    house = Overheard(random.Random(0))
    house.turn("Nhân sự")
    house.do(InsertItem(title="Nội dung 1", reason="Nhân sự"))
    house.turn("Đã xong")
    inside = views.ViewContext(house.meeting, HALL, ViewerKind.FLOOR)
    shown = [views.part_json(name, inside) for name in views.parts_for(ViewerKind.PUBLIC)]
    assert "Nội dung 1" in house.confidences.betrayed(ViewerKind.PUBLIC, shown)


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(RUNS, 30 * RUNS))
async def test_nor_is_it_told_in_hundreds_of_sittings(seed: int) -> None:
    walk(seed, Counter())
