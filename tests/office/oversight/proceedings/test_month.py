"""A commune's month in a browser, from an empty installation to the council's session."""

import asyncio
from contextlib import AsyncExitStack
from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest

from hub.auth import links
from office.sessions.documents.rules import Kind
from tests.chair_console import laptop
from tests.hub.served import by_command
from tests.office.administration.setup import journey
from tests.office.oversight.proceedings.papers_helpers import ARTEFACTS
from tests.office.papers.signing.authority import PASSWORD, Authority
from tests.office.secretariat import read_pdf
from tests.office.sessions.documents.papers import papers_in
from tests.support.browsing import pictured
from tests.support.clocks import Sleeper
from tests.support.days import day_ahead

HEAD = "Phạm Văn Cường"
DRAFT = "Dự thảo nghị quyết về mức thu phí chợ"
CONCLUSION = "Báo cáo tiến độ sửa chữa chợ"
MONTH = 28
CERTIFICATES = {"chair": journey.CHAIR, "secretary": HEAD, "seal": "Hội đồng nhân dân xã Tân Phú"}


class Month:
    """The clerk works at her PC. The chairs take turns at one laptop."""

    def __init__(self, office, authority, clerk, chair):
        self.office = office
        self.authority = authority
        self.clerk = clerk
        self.chair = chair
        self.today = date.fromisoformat(day_ahead(0))

    def day(self, ahead):
        return f"{self.today + timedelta(days=ahead):%d/%m/%Y}"

    async def plan_session(self):
        """Return the text of the delegates' cards."""
        await self.clerk.follow("Lập kỳ họp")
        await self.clerk.fill("Ngày bắt đầu", self.day(MONTH + 2))
        await self.clerk.fill("Chương trình", f"Báo cáo kinh tế - xã hội\n{DRAFT}")
        await self.clerk.select("Thư ký", "Võ Thị Dung")
        await self.clerk.follow("Lập kỳ họp")
        await self.clerk.follow("In thẻ")
        return read_pdf(await self.clerk.download("Cấp và in thẻ"), "-raw")

    async def plan_meeting(self, body, purpose, ahead, hour, agenda):
        clerk = self.clerk
        await clerk.page.goto(f"{self.office.hub.url}/office/meetings")
        await clerk.follow("Tạo cuộc họp")
        await choose(clerk.field("Cơ quan họp"), body)
        await clerk.select("Loại cuộc họp", purpose)
        await clerk.fill("Ngày họp", self.day(ahead))
        await clerk.fill("Bắt đầu", hour)
        await clerk.fill("Phòng họp", "Phòng họp 1")
        await clerk.fill("Chương trình", agenda)
        await clerk.follow("Tạo và gửi giấy mời")
        return urlsplit(clerk.page.url).path

    async def hold(self, path, name, topic):
        [person] = [key for key, one in self.office.meeting().people.items() if one.name == name]
        await self.chair.open(self.office.visitor(person), path)
        await self.chair.follow("Điều hành cuộc họp")
        await laptop.hold_meeting(self.chair.page, [topic])
        await laptop.to_papers(self.chair.page)

    async def issue(self, certificate):
        """Submit and sign the paper that the chair has open. The clerk then seals it."""
        await self.chair.follow("Trình ký")
        await self._sign(self.chair, "Ký văn bản", certificate)
        await self.clerk.page.goto(self.chair.page.url)
        await self._sign(self.clerk, "Cấp số và ban hành", "seal")

    async def _sign(self, user, button, certificate):
        await user.follow(button)
        key = self.authority.file(certificate)
        await user.upload("Tệp .p12", "key.p12", key, "application/x-pkcs12")
        await user.fill("Mật khẩu của tệp", PASSWORD)
        await user.follow(button)


async def choose(field, words):
    await field.select_option(await field.locator("option", has_text=words).get_attribute("value"))


async def appraise(month):
    agenda = "Thẩm tra mức thu phí chợ"
    path = await month.plan_meeting("Ban Kinh tế", "Thẩm tra", 1, "8:00", agenda)
    await choose(month.clerk.field(agenda), DRAFT)
    await month.clerk.follow("Gắn với dự thảo")
    await month.hold(path, HEAD, laptop.Topic("Thống nhất trình Hội đồng", vote=True))
    chair = month.chair
    await pictured(chair.page, ARTEFACTS / "meeting.png")
    await chair.follow("Báo cáo thẩm tra")
    await chair.page.get_by_role("link", name=": Tính khả thi").click()
    await chair.fill("Tính khả thi", "Mức thu phù hợp với thu nhập của tiểu thương.")
    await pictured(chair.page, ARTEFACTS / "editing.png")
    await chair.follow("Lưu")
    await chair.sees("thu nhập của tiểu thương", "1 thành viên tán thành", within=".draft")
    await month.issue("secretary")
    await month.clerk.sees("01/BC-BKTNS")


async def conclude(month):
    path = await month.plan_meeting("Thường trực", "Thường kỳ", 1, "14:00", "Sửa chữa chợ")
    topic = laptop.Topic(CONCLUSION, "UBND xã", month.day(14), note="Mái chợ đã dột")
    await month.hold(path, journey.CHAIR, topic)
    chair = month.chair
    await chair.follow("Thông báo kết luận")
    notice = chair.page.url
    await chair.follow("Thêm ý kiến")
    await chair.fill("Nội dung", "Thống nhất lịch tiếp xúc cử tri")
    await pictured(chair.page, ARTEFACTS / "adding.png")
    await chair.follow("Lưu")
    await month.issue("chair")
    await month.clerk.page.goto(notice)
    await month.clerk.sees("NV-0001", within="#tasks")
    await chair.page.goto(notice)
    await chair.follow("NV-0001")
    await chair.sees(CONCLUSION, "01/TB-TTHĐND", month.day(14))


@pytest.mark.slow
@pytest.mark.timeout(600)
async def test_a_month_of_meetings_leads_to_the_session(office, browser, tmp_path_factory):
    hub = office.hub
    folder = tmp_path_factory.mktemp("month")
    async with AsyncExitStack() as stack:
        authority = stack.enter_context(Authority(folder, **CERTIFICATES).serving())
        hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
        hub.environment["NGHITRUONG_SIGNING_ROOTS_AT"] = str(authority.roots)
        await asyncio.to_thread(hub.start)
        office.stranger().open("/sign-in")  # the hub has then issued its own link, which ours ends
        token = links.first_administrator(hub.doors, "Quản trị viên", hub.clock.now())
        clerk = await journey.open_device(browser, stack, f"{hub.url}/set-up/{token}")
        await journey.set_up(clerk)
        await journey.describe_council(clerk)
        await journey.import_members(clerk)
        month = Month(office, authority, clerk, await journey.open_device(browser, stack, hub.url))
        cards = await month.plan_session()
        [item] = [key for key, one in office.meeting().items.items() if one.title == DRAFT]
        with papers_in(hub.data) as papers:
            papers.add(item=item, kind=Kind.DRAFT_RESOLUTION, title=DRAFT)
        coming = await month.plan_meeting("Thường trực", "Thường kỳ", MONTH + 1, "8:00", "Kỳ họp")
        await appraise(month)
        await conclude(month)
        await clerk.page.goto(hub.url + coming)
        await clerk.sees(CONCLUSION, within="#open-conclusions")
        assert "quá hạn" not in (await clerk.page.inner_text("main")).lower()
        for user in (clerk, month.chair):
            user.assert_no_faults()
            await user.page.close()

        await asyncio.to_thread(hub.stop)
        clock = Sleeper(folder)
        clock.sleep(MONTH * 86_400)
        hub.launch = by_command
        hub.environment |= clock.environment()
        await asyncio.to_thread(hub.start)

        user = await journey.open_device(browser, stack, hub.url)
        await journey.enter_card(user, cards, journey.CHAIR)
        await user.follow("Vào phòng họp")
        await user.page.goto(hub.url + coming.removeprefix("/office"))
        overdue = f"Kết luận QUÁ HẠN: {CONCLUSION}"
        await user.sees(overdue)
        await pictured(user.page, ARTEFACTS / "overdue.png")
        meeting = office.meeting(int(coming.rpartition("/")[2]))
        assert meeting.items[meeting.agenda[0]].title.startswith(overdue)

        # The chair is no member of the committee.
        await user.page.goto(f"{hub.url}/tablet?session=1")
        # Until the documents have loaded, the header offers only "Tìm tài liệu".
        await user.page.get_by_role("button", name="Tài liệu", exact=True).click()
        await user.sees(DRAFT, "01/BC-BKTNS")
        await pictured(user.page, ARTEFACTS / "tablet.png")
        shelf = await (await user.page.request.get(f"{hub.url}/shelf?session=1")).json()
        filed = [(one["item"], one["kind"]) for one in shelf["documents"]]
        assert filed == [(item, Kind.DRAFT_RESOLUTION), (item, Kind.VERIFICATION)]
        user.assert_no_faults()
