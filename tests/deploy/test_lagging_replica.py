"""Fail over to a real PostgreSQL replica that lags, under two hubs and Redis."""

import asyncio
import shutil
from contextlib import closing

import pytest

from db.box_keys import wrapped_names
from hub.auth.service import Door
from hub.journal_tail import FOLDER
from hub.meeting.kinds import Choice, Form, SceneKind
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.losses import AcceptLoss
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.record.folder import RecordLocation, verify_session
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.runner import run_checks
from tests.deploy.standby_desk_helpers import page_of, shown
from tests.deploy.standby_helpers import machines
from tests.hub.crowd import all_ask, all_see, council, open_vote, prepare_vote, screens
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.support.cluster import a_cluster
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until
from tests.support.standby import both

__all__ = ["machines"]
pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(240),
    expects_error("nothing was recorded", always=False),
    expects_error("Error closing cursor: OperationalError", always=False),
    expects_error("another server has become the record", always=False),
    expects_error("the journal lost events"),
]

EARLY, LATE = council(85)[1:11], council(85)[11:51]


class Cluster:
    """Two hubs on a primary that does not wait for its replica."""

    def __init__(self, machines, hubs):
        self.primary, self.replica = machines
        self.hubs = hubs

    def start(self, form):
        prepare_vote(self.hubs[0], form=form)
        self.primary.ask("ALTER SYSTEM SET synchronous_standby_names = ''")
        self.replica.ask("ALTER SYSTEM SET synchronous_standby_names = ''")
        for machine in (self.primary, self.replica):
            machine.ask("SELECT pg_reload_conf()")
        for hub in self.hubs:
            hub.start()

    def cut_replication(self):
        position = self.primary.ask("SELECT pg_current_wal_lsn()")
        arrived = f"SELECT pg_last_wal_replay_lsn() >= '{position}'"
        wait_until(lambda: self.replica.ask(arrived), PATIENCE)
        self.replica.ask("ALTER SYSTEM SET primary_conninfo = ''")
        self.replica.ask("SELECT pg_reload_conf()")
        gone = "SELECT count(*) = 0 FROM pg_stat_wal_receiver"
        wait_until(lambda: self.replica.ask(gone), PATIENCE)

    def fail_over(self):
        self.primary.kill()
        assert self.replica.ask("SELECT pg_promote()")
        for hub in self.hubs:
            hub.engine.dispose()

    def health(self):
        hub = self.hubs[0]
        with closing(Installation(hub.doors.settings, hub.clock.now(), "en", running=True)) as it:
            return {finding.code for finding in run_checks(it, ["journal"])["journal"]}

    def verified(self):
        return verify_session(RecordLocation(self.hubs[0].engine, self.hubs[0].data / "keys"), 1)

    def has_no_box(self):
        with self.hubs[0].engine.connect() as connection:
            keys = wrapped_names(connection)
        return not keys and not self.replica.ask("SELECT count(*) FROM sealed_ballot")


@pytest.fixture
def cluster(tmp_path, machines, redis):
    with a_cluster(tmp_path, both(*machines), redis.address, 2, ForkedHub) as hubs:
        yield Cluster(machines, hubs)


async def cast(tablets, form, vote):
    command = CastBallot if form is Form.NAMED else DropSecretBallot
    answers = await all_ask(tablets, (command(vote=vote, choice=Choice.FOR) for _ in tablets))
    return max(answer["number"] for answer in answers)


async def declare(desk, vote):
    await desk.ask(CloseVote(vote=vote))
    await desk.until(lambda parts: parts["vote"]["stage"] == "closed", PATIENCE)
    return (await desk.ask(DeclareResult(vote=vote)))["number"]


async def loss_on(desk):
    await desk.until(lambda parts: "loss" in parts["desk"], PATIENCE)
    return desk.parts["desk"]["loss"]


@pytest.mark.parametrize("form", [Form.NAMED, Form.SECRET])
async def test_running_hubs_put_a_declared_result_back(cluster, form):
    cluster.start(form)
    first, second = cluster.hubs
    async with (
        first.screen(CHAIR, "desk") as desk,
        screens(first, EARLY) as early,
        screens(second, LATE) as late,
    ):
        vote = await open_vote(desk)
        await cast(early, form, vote)
        assert "journal_async_replica" in cluster.health()
        await asyncio.to_thread(cluster.cut_replication)
        await cast(late, form, vote)
        await all_see([desk, *late], "vote", await declare(desk, vote))
        result = desk.parts["vote"]["result"]
        await asyncio.to_thread(cluster.fail_over)
        loss = await loss_on(desk)
        assert (loss["restored"], loss["certain"], loss["votes"][0]["passed"]) == (True,) * 3
        assert desk.parts["vote"]["result"] == result
        await desk.ask(AcceptLoss(number=loss["number"]))
        await all_see(late, "scene", (await desk.ask(ShowScene(kind=SceneKind.BLANK)))["number"])
        assert all(tablet.parts["vote"]["result"] == result for tablet in late)
        assert all("ballot" in tablet.parts["own"] for tablet in late)
    await asyncio.to_thread(wait_until, cluster.has_no_box, PATIENCE)
    assert len(cluster.verified().meeting.losses) == 1
    assert ("journal_restored" if form is Form.NAMED else "journal_lost") in cluster.health()


@pytest.mark.parametrize("form", [Form.NAMED, Form.SECRET])
async def test_restarted_hubs_hold_a_named_vote_and_annul_a_secret_one(cluster, form):
    cluster.start(form)
    first, second = cluster.hubs
    async with first.screen(CHAIR, "desk") as desk, screens(second, EARLY + LATE) as tablets:
        vote = await open_vote(desk)
        await cast(tablets[:10], form, vote)
        await asyncio.to_thread(cluster.cut_replication)
        await all_see([desk], "vote", await cast(tablets[10:], form, vote))
    for hub in cluster.hubs:
        hub.stop()
    cluster.fail_over()
    for hub in cluster.hubs:
        hub.start()
    async with second.screen(CHAIR, "desk") as desk:
        loss = await loss_on(desk)
        [lost] = loss["votes"]
        assert (loss["restored"], loss["certain"]) == (True, False)
        if form is Form.SECRET:
            assert (lost["effect"], desk.parts["vote"]["stage"]) == ("annulled", "annulled")
            await asyncio.to_thread(wait_until, cluster.has_no_box, PATIENCE)
        else:
            assert (lost["effect"], desk.parts["vote"]["pressed"]) == ("held", 50)
            await desk.ask(AcceptLoss(number=loss["number"]))
            await declare(desk, vote)
    assert len(cluster.verified().meeting.losses) == 1


async def test_the_chair_is_told_of_a_result_that_no_hub_can_put_back(cluster, browser, bundled):
    """A hub that has lost its tail writes first, so the other's rows no longer fit."""
    cluster.start(Form.NAMED)
    first, second = cluster.hubs
    cookies = second.cookies(LATE[0], Door.SEAT) | {"nt-language": "vi", "nt-theme": "light"}
    async with first.screen(CHAIR, "desk") as desk, screens(second, EARLY + LATE[1:]) as tablets:
        vote = await open_vote(desk)
        await cast(tablets[:10], Form.NAMED, vote)
        await asyncio.to_thread(cluster.cut_replication)
        async with second.screen_with(cookies, "tablet") as own:
            await cast([own, *tablets[10:]], Form.NAMED, vote)
        await all_see(tablets, "vote", await declare(desk, vote))
    for hub in cluster.hubs:
        hub.stop()
    cluster.fail_over()
    shutil.rmtree(first.data / FOLDER)
    async with first.start().screen(CHAIR, "desk") as desk:
        await desk.ask(ShowScene(kind=SceneKind.BLANK))
    second.start()
    page = await page_of(browser, first, CHAIR, "/desk")
    context = await browser.new_context(viewport={"width": 1180, "height": 820})
    await context.add_cookies(
        [{"name": n, "value": v, "url": second.url} for n, v in cookies.items()]
    )
    tablet = await context.new_page()
    await tablet.goto(f"{second.url}/tablet")
    await page.wait_for_selector(".away.loss:has-text('THÔNG QUA; mất 40 phiếu; sẽ bị hủy')")
    await tablet.wait_for_selector(".cover .away:has-text('bị mất do sự cố máy chủ')")
    await shown(page, "loss-desk")
    await shown(tablet, "loss-tablet")
    await page.click("button:has-text('Hủy biểu quyết và tiếp tục'):not([aria-disabled=true])")
    await page.wait_for_selector(".away.loss", state="detached")
    await shown(page, "loss-accepted")
    assert cluster.verified().meeting.votes[vote].stage == "annulled"
