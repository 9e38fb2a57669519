"""The steps of a verifiable vote on tablets in a real browser, for tests and the bench."""

import asyncio
from contextlib import asynccontextmanager

from msgspec.structs import replace

from hub.meeting.kinds import Choice, Form
from hub.meeting.people import Role
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.state.election_state import Post
from hub.meeting.verifiable.key_ceremony import BeginSealing
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.sheet_helpers import TITLE, gold, mark, persons
from tests.delegate_ui.sitting import name_of
from tests.hub.meeting.sentences import CLERK, plan
from tests.hub.verifiable.council import Council
from tests.hub.verifiable.room import a_room

VERIFIABLE = {"form": Form.SECRET, "verifiable": True, "seconds": 900}
RATING = PrepareRating(title=TITLE, persons=persons(130)[100:], **VERIFIABLE)
ELECTION = "Bầu bổ sung Ủy viên Ủy ban nhân dân tỉnh nhiệm kỳ 2021 - 2026"
# From the finger's lifting, so the wait for a busy page counts.
STOPWATCH = """() => {
  const send = WebSocket.prototype.send;
  let pressed;
  addEventListener("pointerup", (event) => { pressed = event.timeStamp; }, true);
  WebSocket.prototype.send = function (frame) {
    send.call(this, frame);
    if (frame.includes("DropEncryptedBallot")) window.castMs = performance.now() - pressed;
  };
}"""


def a_council(hub, **more):
    """Return a council whose delegates have names of a real length."""
    # Without an operator, the delegates of the remote room join from home.
    listed = (one for one in plan().people if Role.ROOM_OPERATOR not in one.roles)
    people = tuple(replace(one, name=name_of(n)) for n, one in enumerate(listed))
    return Council(hub, planned=plan(people=people), **more)


def with_election(council, seats=2, names=3) -> Council:
    """Close a list of candidates, and prepare the ballot on it."""
    post = Post(id="uv", name="Ủy viên Ủy ban nhân dân tỉnh", seats=seats)
    *_, election = council.ask(CLERK, PlanElection(title=ELECTION, posts=(post,))).meeting.elections
    for number in range(names):
        council.ask(CLERK, Nominate(election=election, post="uv", name=name_of(100 + number)))
    council.opened(PrepareVote(title="Thông qua danh sách ứng cử", seconds=900))
    agreed = CastBallot(vote=council.vote_id, choice=Choice.FOR)
    council.ask_all((who, agreed) for who in council.present).closed().declared()
    council.ask(CLERK, CloseCandidates(election=election, vote=council.vote_id))
    ballot = PrepareElection(title=ELECTION, election=election, parts=("uv",), **VERIFIABLE)
    return council.prepared(ballot)


@asynccontextmanager
async def seated(hall, council, in_browsers):
    """Start the hub; everybody else has an enrolled tablet on a socket."""
    others = [who for who in council.present if who not in in_browsers]
    council.enrolled(others)
    await hall.start()
    async with a_room(council, others) as room:
        yield room


async def at_step(tablet, duty) -> None:
    await tablet.page.locator(f".page:not(.under) .bx-keys[data-duty={duty}]").wait_for()


async def code_on(tablet, name="Mã phiếu"):
    shown = tablet.page.locator(".bx-code:visible", has_text=name).locator("b")
    return (await shown.inner_text()).replace(" ", "")


async def all_press(tablets, words):
    await asyncio.gather(*(tablet.due(words) for tablet in tablets))


async def seal(room, tablets, simulated=()) -> set[str]:
    """Seal with members in browsers and on sockets; return the fingerprints read aloud."""
    await room.desk.ask(BeginSealing())
    await all_press(tablets, "Tạo khóa")
    if simulated:
        await room.seal(simulated)
    read = {await code_on(tablet, "Mã niêm phong") for tablet in tablets}
    await all_press(tablets, "Đã niêm phong")
    await room.sealing("sealed")
    return read


async def open_vote(room, keyless=()) -> dict:
    await room.desk.until(lambda parts: set(parts["box"]["keyless"]) == set(keyless))
    await room.desk.ask(OpenVote(vote=room.council.vote_id))
    return await room.box("open")


async def close_vote(room) -> dict:
    await room.desk.ask(CloseVote(vote=room.council.vote_id))
    return await room.box("counting")


async def choose(tablet, choice) -> str:
    """Press one of three choices; return the tracker of the confirming step."""
    await tablet.choice(choice).click()
    return await code_on(tablet)


async def review(tablet, rows=(), word="Đồng ý") -> str:
    """Mark these lines of a sheet; return the tracker of the confirming step."""
    for row in rows:
        await mark(tablet, row, word)
    await gold(tablet, "Xem lại phiếu")
    return await code_on(tablet)


async def spoil(tablet):
    """Check the ballot and take a new one; return the address that opens the old one."""
    await tablet.key("Kiểm tra").click()
    path = await tablet.page.locator(".cover .bx-address").get_attribute("href")
    await gold(tablet, "Lấy phiếu mới")
    return path


async def cast(tablet) -> None:
    await gold(tablet, "Gửi phiếu")
    await tablet.mine("Đã bỏ phiếu")


async def timed_cast(tablet, slower=6):
    """Cast from the confirming step on a slowed processor; return ms from press to frame."""
    tools = await tablet.page.context.new_cdp_session(tablet.page)
    await tablet.page.evaluate(STOPWATCH)
    await tools.send("Emulation.setCPUThrottlingRate", {"rate": slower})
    await cast(tablet)
    await tools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    return await tablet.page.evaluate("window.castMs")


async def open_box(room, tablets):
    """Have these members turn their keys; return the box codes that they compared."""
    compared = {await code_on(tablet, "Mã hòm phiếu do máy này") for tablet in tablets}
    await all_press(tablets, "Mở hòm phiếu")
    await room.box("closed")
    return compared
