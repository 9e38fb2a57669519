"""Verifiable votes in real browsers: a whole election, and what can go wrong on a device."""

import asyncio
import json

import pytest

from hub.meeting.verifiable.key_ceremony import BeginSealing, DischargeKeys
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui import boxing
from tests.delegate_ui.boxing import a_council, at_step, code_on, seated
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.sheet_helpers import gold, kept, marked_by_keyboard
from tests.delegate_ui.verifiable_helpers import MEMBER, VOTER, reads
from tests.hub.verifiable.council import MEMBERS

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]

KEYS = "Object.keys(localStorage).filter((name) => name.includes('.box.key.')).length"
NO_STORAGE = "Storage.prototype.setItem = () => { throw new DOMException('full'); }"


async def confirms(tablet, words):
    await tablet.key(words).click()
    await tablet.page.locator("dialog").get_by_role("button", name=words).click()


def overheard(tablet):
    """Return a list that gets every command sent on the page's later sockets."""
    commands = []

    def sent(frame):
        commands.extend(filter(None, [json.loads(frame).get("command")]))

    tablet.page.on("websocket", lambda socket: socket.on("framesent", sent))
    return commands


async def checks_then_casts(tablet):
    commands = overheard(tablet)
    await tablet.page.reload()
    spoiled = await boxing.review(tablet, (0, 1))
    assert await kept(tablet) is None
    assert (await boxing.spoil(tablet)).endswith(".6")
    tracker = await casts(tablet, ())
    await tablet.page.reload()
    assert await code_on(tablet) == tracker != spoiled
    sent = [one["do"] for one in commands if one["do"] != "EnrolCredential"]
    assert sent == ["SpoilBallot", "DropEncryptedBallot"]
    return tracker


async def casts(tablet, rows):
    tracker = await boxing.review(tablet, rows)
    await boxing.cast(tablet)
    return tracker


async def shows_result(tablet, tracker):
    await tablet.page.locator("tr.told").first.wait_for()
    rows = [await row.bounding_box() for row in await tablet.page.locator(".sheet-table tr").all()]
    assert [row["y"] for row in rows] == sorted({row["y"] for row in rows})
    await reads(tablet, "Mã phiếu của đại biểu có trong danh sách")
    assert (await tablet.page.locator(".bx-address").get_attribute("href")).endswith(tracker)
    await looked_over(tablet, "box-elected")
    await tablet.other("Kết quả các lần biểu quyết")
    await reads(tablet, f"Mã phiếu: {tracker[:4]} {tracker[4:8]}")


async def discharged(room, tablets):
    assert [await tablet.page.evaluate(KEYS) for tablet in tablets] == [1] * len(tablets)
    await room.desk.ask(DischargeKeys())
    await room.desk.until(
        lambda parts: all(one["wiped"] for one in parts["box"]["sealing"]["members"].values())
    )
    assert [await tablet.page.evaluate(KEYS) for tablet in tablets] == [0] * len(tablets)


async def test_a_whole_election_with_three_committee_devices(hall):
    council = boxing.with_election(a_council(hall.hub))
    async with seated(hall, council, MEMBERS) as room:
        first, second, third = tablets = [await hall.tablet(who) for who in MEMBERS]
        assert await boxing.seal(room, tablets) == {(await room.sealing("sealed"))["fingerprint"]}
        await boxing.open_vote(room)
        voting = (checks_then_casts(first), casts(second, (0, 2)), casts(third, (2,)))
        trackers = await asyncio.gather(*voting)
        await room.cast(["yyx"])
        box = await boxing.close_vote(room)
        assert (box["issued"], len(box["trackers"]), box["challenges"]) == (80, 80, 1)
        assert set(trackers) < set(box["trackers"])
        assert await boxing.open_box(room, (first, second)) == {box["code"]}
        await at_step(third, "others_opened")
        await room.desk.ask(DeclareResult(vote=council.vote_id))
        await shows_result(first, trackers[0])
        assert (await room.fetch(VOTER, "record", box["election"]))["counts"] == [0, 79, 78, 2]
        await discharged(room, tablets)


@pytest.mark.long
async def test_a_ballot_cast_without_a_link_goes_in_from_the_next_page(hall):
    async with seated(hall, a_council(hall.hub).sealed().prepared(), [VOTER]) as room:
        tablet = await hall.tablet(VOTER)
        other_tab = await hall.page(tablet.page.context)
        await boxing.open_vote(room)
        tracker = await boxing.choose(tablet, "against")
        hall.wire.cut()
        await tablet.page.locator(".cover .away").wait_for()
        await gold(tablet, "Gửi phiếu")
        await looked_over(tablet, "box-unsent")
        for tab in (tablet, other_tab):
            await reads(tab, "không chọn lại được")
            assert await tab.page.locator(".ch, .cover .edge button").count() == 0
            await tab.page.close()
        hall.wire.mend()
        await (await hall.page(tablet.page.context)).mine("Đã bỏ phiếu")
        assert (await boxing.close_vote(room))["trackers"] == [tracker]


@pytest.mark.long
async def test_a_device_without_a_ballot_says_why(hall):
    async with seated(hall, a_council(hall.hub).sealed().prepared(), [VOTER, "A21"]) as room:
        await hall.tablet(VOTER)
        context = await hall.context("A21")
        await context.add_init_script(NO_STORAGE)
        forgetful = await hall.page(context)
        await reads(forgetful, "Bộ nhớ trình duyệt đã đầy hoặc bị tắt")
        await looked_over(forgetful, "box-unready")
        await boxing.open_vote(room, keyless=["A21"])
        await reads(forgetful, "không nhận được phiếu")
        await looked_over(forgetful, "box-unissued")
        await reads(await hall.tablet(VOTER, device="spare"), "Phiếu đã phát cho máy khác")
        await boxing.close_vote(room)
        await reads(forgetful, "Hòm có quá ít phiếu")
        await forgetful.says("không nhận được phiếu")


@pytest.mark.long
async def test_a_stalled_sealing_gives_way_to_a_vote_and_can_be_rejected(hall):
    async with seated(hall, a_council(hall.hub).begun(), [MEMBER]) as room:
        tablet = await hall.tablet(MEMBER)
        await tablet.key("Trở lại").click()
        await tablet.key("Làm tiếp").click()
        await tablet.due("Tạo khóa")
        await room.seal(MEMBERS[1:])
        await confirms(tablet, "Không khớp")
        await reads(tablet, "báo: mã niêm phong không khớp")
        await looked_over(tablet, "box-broken")
        await room.desk.ask(BeginSealing())
        await at_step(tablet, "create")
        prepared = await room.desk.ask(PrepareVote(title="Thông qua chương trình"))
        await room.desk.ask(OpenVote(vote=str(prepared["number"])))
        await tablet.choice("for").click()
        await tablet.mine("Đã ghi nhận")


@pytest.mark.long
async def test_a_key_reported_lost_from_a_spare_device_is_wiped_on_the_first(hall):
    async with seated(hall, a_council(hall.hub), [MEMBER]) as room:
        tablet = await hall.tablet(MEMBER)
        await boxing.seal(room, [tablet], MEMBERS[1:])
        spare = await hall.tablet(MEMBER, device="spare")
        await spare.other("Ban kiểm phiếu")
        await looked_over(spare, "box-elsewhere")
        await confirms(spare, "Báo mất khóa")
        await at_step(tablet, "lost")
        assert await tablet.page.evaluate(KEYS) == 0


@pytest.mark.long
async def test_a_member_with_ballots_to_check_casts_thirty_ratings_at_once(hall, pace):
    async with seated(hall, a_council(hall.hub).prepared(boxing.RATING), [MEMBER]) as room:
        tablet = await hall.tablet(MEMBER)
        [sealed] = await boxing.seal(room, [tablet], MEMBERS[1:])
        await boxing.open_vote(room)
        await marked_by_keyboard(tablet, 30)
        await room.cast(["h" * 30], room.council.present[:10])
        await boxing.review(tablet)
        assert sealed in (await tablet.page.inner_text(".bx-sealed")).replace(" ", "")
        await looked_over(tablet, "box-ratings")
        took = await boxing.timed_cast(tablet)
        assert took / 1000 < pace.bar(0.15)
        await reads(tablet, "đã kiểm tra 11/11 phiếu")
