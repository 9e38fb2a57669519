"""Verifiable votes over real sockets: a hub killed at each step, two hubs, a flood of proofs."""

import asyncio
from contextlib import asynccontextmanager

import pytest
from sqlalchemy import text

from hub.meeting.base import CommandContext
from hub.meeting.kinds import Mark
from hub.meeting.verifiable.key_ceremony import BeginSealing, DischargeKeys
from hub.meeting.votes.vote_end import CloseVote, ContinueVote, ExtendVote
from hub.meeting.votes.vote_start import OpenVote
from hub.processor import MeetingProcessor
from nghitruong.demo.box.tablet import BoxTablet
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import plan
from tests.hub.verifiable.council import MEMBERS, PRESENT, Council
from tests.hub.verifiable.room import a_room
from tests.support.cluster import a_cluster

TALLY = {"in_favour": 60, "against": 10, "abstain": 10, "not_voted": 0}


@asynccontextmanager
async def until_killed(council, people):
    council.hub.start()
    async with a_room(council, people) as room:
        yield room
        council.hub.kill()


async def sealed_between_kills(council):
    for step in ("pledge", "deal", "confirm"):
        async with until_killed(council, MEMBERS) as room:
            await getattr(room, step)(MEMBERS)


@pytest.mark.slow
@pytest.mark.no_cover
async def test_a_hub_killed_after_each_step_loses_nothing(hub):
    council = Council(hub).prepared().enrolled().begun()
    await sealed_between_kills(council)
    async with until_killed(council, PRESENT[:40]) as room:
        await room.desk.ask(OpenVote(vote=council.vote_id))
        await room.cast()
    async with until_killed(council, PRESENT[40:]) as room:
        await room.desk.until(lambda parts: "interrupted_at" in parts["vote"])
        await room.desk.ask(ContinueVote(vote=council.vote_id))
        await room.desk.ask(ExtendVote(vote=council.vote_id, seconds=600))
        await room.cast()
        await room.desk.ask(CloseVote(vote=council.vote_id))
    for member in MEMBERS[1:]:
        async with until_killed(council, MEMBERS) as room:
            await room.turn([member])
    async with until_killed(council, MEMBERS) as room:
        await room.box("closed")
        assert room.desk.parts["vote"]["tally"] == TALLY


@pytest.mark.long
async def test_two_hubs_fill_one_box_and_the_survivor_counts(tmp_path, postgres, redis):
    with a_cluster(tmp_path, postgres.new_database("box"), redis.address, launch=ForkedHub) as hubs:
        council = Council(hubs[0]).sealed().enrolled().prepared()
        near, far = (hub.start() for hub in hubs)
        async with a_room(council, PRESENT[:40]) as one, a_room(council, PRESENT[40:], far) as two:
            await two.desk.ask(OpenVote(vote=council.vote_id))
            await asyncio.gather(one.cast(), two.cast())
            far.kill()
            await one.desk.ask(CloseVote(vote=council.vote_id))
            await one.turn(MEMBERS[:2])
            await one.box("closed")
            assert one.desk.parts["vote"]["tally"] == TALLY
        with near.engine.connect() as connection:  # a ballot's transaction would name its voter
            written = text("SELECT count(*), count(DISTINCT xmin::text) FROM encrypted_ballot")
            assert connection.execute(written).one() == (80, 1)


@pytest.mark.slow
async def test_the_demonstrations_tablets_seal_open_and_wipe_by_themselves(hub):
    council = Council(hub, planned=plan(mark=Mark.DEMONSTRATION)).prepared()
    hub.start()
    async with asyncio.TaskGroup() as tasks, a_room(council) as room:
        for who, screen in room.tablets.items():
            tasks.create_task(BoxTablet(who, council.voters[who], council.number, 0).live(screen))
        await room.desk.ask(BeginSealing())
        await room.sealing("sealed")
        await room.desk.until(lambda parts: not parts["box"]["keyless"])
        await room.desk.ask(OpenVote(vote=council.vote_id))
        await room.cast()
        await room.desk.ask(CloseVote(vote=council.vote_id))
        await room.box("closed")
        assert room.desk.parts["vote"]["tally"] == TALLY
        await room.desk.ask(DischargeKeys())
        await room.desk.until(
            lambda parts: all(one["wiped"] for one in parts["box"]["sealing"]["members"].values())
        )


def test_a_second_proof_waits_for_the_same_senders_first(hub):
    council = Council(hub).sealed().enrolled().opened()
    processor, answers = (
        MeetingProcessor(council.number, hub.engine, hub.clock, lambda *_: None),
        [],
    )
    for number, who in enumerate(("A5", "A6", "A5")):
        asked = CommandContext(who, hub.clock.now())
        processor.submit(asked, str(number), council.drop(who), answers.append)
    processor.close()
    assert [refusal.reason for refusal in answers] == ["busy"]
