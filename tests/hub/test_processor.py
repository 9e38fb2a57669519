"""The processor answers after the commit, once for each command, and never loses its way."""

import asyncio
import sqlite3
from collections.abc import Sequence
from typing import ClassVar

import pytest
from sqlalchemy import Engine
from sqlalchemy import event as sqlalchemy_event
from sqlalchemy.exc import OperationalError

from db import journal
from hub.batch import BrokenJournal
from hub.clock import Clock
from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.state.meeting import Meeting
from hub.processor import MeetingProcessor
from tests.hub.meeting.sentences import ADMIN, CHAIR, plan
from tests.hub.processor_helpers import asks, engine, kept
from tests.support.failures import expects_error

__all__ = ["engine"]


class Faulty(Command, frozen=True):
    """A command whose rule has a fault."""

    allowed: ClassVar = PlanSession.allowed

    def decide(self, meeting: Meeting, asked: CommandContext) -> list[Event]:
        raise ZeroDivisionError


def rows(engine: Engine) -> list[journal.Row]:
    with engine.connect() as connection:
        return list(journal.read(connection, 1))


async def test_an_accepted_command_is_in_the_journal_when_it_is_answered(engine: Engine) -> None:
    async with kept(engine) as processor:
        told = await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        assert told.number == 1
        assert [row.name for row in rows(engine)] == ["SessionPlanned"]


async def test_a_refused_command_leaves_nothing_behind(engine: Engine) -> None:
    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        with pytest.raises(UserError, match="not_allowed"):
            await asks(processor, "A5", OpenSitting(sitting="B1"), 2)
        assert len(rows(engine)) == 1


async def test_the_same_command_again_gets_the_same_answer(engine: Engine) -> None:
    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        opening = [asks(processor, CHAIR, OpenSitting(sitting="B1"), 2) for _ in range(5)]
        answers = await asyncio.gather(*opening)
        later = await asks(processor, CHAIR, OpenSitting(sitting="B1"), 2)
    assert {*answers, later} == {answers[0]}
    async with kept(engine) as processor:
        assert await asks(processor, CHAIR, OpenSitting(sitting="B1"), 2) == later
        assert processor.meeting.sitting == "B1"
        assert len(rows(engine)) == 2


async def test_what_waits_together_is_committed_together(engine: Engine) -> None:
    commits = 0

    def count(_: object) -> None:
        nonlocal commits
        commits += 1

    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        sqlalchemy_event.listen(engine, "commit", count)
        wrong = [asks(processor, CHAIR, OpenSitting(sitting=f"X{n}"), n) for n in range(2, 300)]
        right = asks(processor, CHAIR, OpenSitting(sitting="B1"), 999)
        told = await asyncio.gather(*wrong, right, return_exceptions=True)
    assert sum(isinstance(outcome, UserError) for outcome in told) == 298
    assert commits <= 2


@expects_error("Faulty could not be decided")
async def test_a_fault_in_a_rule_stops_nobody_else(
    engine: Engine, caplog: pytest.LogCaptureFixture
) -> None:
    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        faulty = asks(processor, ADMIN, Faulty(), 2)
        good = asks(processor, CHAIR, OpenSitting(sitting="B1"), 3)
        told = await asyncio.gather(faulty, good, return_exceptions=True)
    assert isinstance(told[0], UserError)
    assert told[0].reason == "fault"
    assert told[1] == journal.Receipt(2, told[1].at)  # type: ignore[union-attr]
    assert "Faulty could not be decided" in caplog.text


async def test_listeners_hear_of_events_after_their_commit(engine: Engine) -> None:
    heard: list[tuple[int, int]] = []

    def listen(meeting: Meeting, events: Sequence[Event]) -> None:
        heard.append((meeting.number, len(rows(engine))))
        assert events

    async with kept(engine) as processor:
        processor.on_commit(listen)
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        await asks(processor, CHAIR, OpenSitting(sitting="B1"), 2)
    assert heard == [(1, 1), (2, 2)]


def cut_next_commit(engine: Engine, kept_by_the_disk: bool) -> list[int]:
    """Break the connection at the next COMMIT; the list is empty once that has happened."""
    cuts = [1]

    def cut(connection: sqlite3.Connection) -> None:
        if cuts and connection.in_transaction:
            cuts.pop()
            if kept_by_the_disk:
                connection.commit()
            cause = sqlite3.OperationalError("disk I/O error")
            raise OperationalError("COMMIT", {}, cause)

    sqlalchemy_event.listen(engine, "commit", lambda made: cut(made.connection.dbapi_connection))
    return cuts


@pytest.mark.parametrize("kept_by_the_disk", [True, False])
@expects_error("nothing was recorded")
async def test_a_connection_cut_at_commit_is_settled_from_the_journal(
    engine: Engine, kept_by_the_disk: bool
) -> None:
    """The answer is what the journal says, whether the commit arrived or not."""
    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        cuts = cut_next_commit(engine, kept_by_the_disk)
        told = await asyncio.gather(
            asks(processor, CHAIR, OpenSitting(sitting="B1"), 2), return_exceptions=True
        )
        assert not cuts
        again = await asks(processor, CHAIR, OpenSitting(sitting="B1"), 2)
        assert processor.meeting.sitting == "B1"
        assert [row.number for row in rows(engine)] == [1, 2]
    if kept_by_the_disk:
        assert told[0] == again
    else:
        assert isinstance(told[0], UserError)
        assert told[0].reason == "record_unreachable"


async def test_an_altered_row_stops_the_meeting(engine: Engine) -> None:
    async with kept(engine) as processor:
        await asks(processor, ADMIN, PlanSession(plan=plan()), 1)
        await asks(processor, CHAIR, OpenSitting(sitting="B1"), 2)
    with engine.begin() as connection:
        connection.exec_driver_sql("UPDATE event SET actor = 'A2' WHERE number = 2")
    with pytest.raises(BrokenJournal) as broken:
        MeetingProcessor(1, engine, Clock(), store_ballots=lambda *_: None).load()
    assert broken.value.number == 2
    assert engine.pool.checkedout() == 0
    engine.dispose()
