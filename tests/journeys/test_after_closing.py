"""A commune's clerk takes a closed session to the portal, with papers that are signed by hand."""

import asyncio

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from office.kit.changes import change
from office.kit.council.store import save
from office.papers.outgoing.tables import deliveries, outgoing
from office.public.publishing.sessions.public import session
from tests.chair_console.page import settled
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.decisions.record.resolutions import council
from tests.office.papers.registers.desk import pdf_of
from tests.office.public.publishing.council import portal_on, soon
from tests.office.secretariat import ONE, read_pdf
from tests.office.sessions.documents.papers import papers_in

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
COMMUNE = "Hội đồng nhân dân xã Tân Phú"


@pytest.fixture
def closed(office):
    """A session that has adopted one resolution."""
    plan = council.planned()
    plan = replace(
        plan,
        session=replace(plan.session, name="Kỳ họp thứ 4", council=COMMUNE),
        sittings=plan.sittings[:1],
        items=tuple(item for item in plan.items if item.id == "roads"),
    )
    with papers_in(office.hub.data) as papers:
        before = office.hub.clock.now() - MINUTE
        papers.change = lambda: change(papers.office, ActingUser(CLERK, ""), before)
        with papers.change() as tx:
            save(tx, level="commune", name=COMMUNE)
        council.draft(papers, "roads", council.SHORT)
        office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
        office.opens(
            plan,
            (
                CLERK,
                RecordAttendance(sitting="B1", people=council.HERE, kind=AttendanceKind.PRESENT),
            ),
            (CHAIR, OpenSitting(sitting="B1")),
            *council.voted(council.TITLES["roads"], "roads"),
            (CHAIR, CloseSitting(sitting="B1")),
            (CHAIR, CloseSession()),
        )
        # The periodic job that reads adopted drafts during a sitting is off in these tests.
        council.settled(office.visitor("S1"))
        yield papers


async def test_ten_clicks_from_the_closed_desk_to_the_portal(office, closed, user):
    """The browser counts, so clicks into fields count too. The system's dialogs do not."""
    page, clerk, clicks = user.page, office.visitor(CLERK), []
    await page.context.expose_function("countClick", lambda label: clicks.append(label))
    await page.context.add_init_script(
        "addEventListener('mousedown', (event) => countClick(event.target.textContent), true)"
    )
    await user.open(clerk, "/desk?session=1")
    await settled(page, "Soạn biên bản")
    async with page.expect_navigation():
        await page.get_by_role("button", name="Soạn biên bản").click()
    async with page.expect_download() as minutes:
        await user.follow("Trình Chủ tọa ký")
    printed = [(await (await minutes.value).path()).read_bytes()]
    async with page.context.expect_event("request", lambda sent: sent.url.endswith("/pdf")) as sent:
        await user.press("In để ký: Nghị quyết")
    printed.append(clerk.browser.get((await sent.value).url).content)
    for kind, last in (("Biên bản", "3"), ("Nghị quyết", "14")):
        await user.field(f"Số cuối đã cấp: {kind}").click()
        await page.keyboard.insert_text(last)
    await user.follow("Cấp số cả 2 văn bản")

    for number in ("04/BB-HĐND", "15/NQ-HĐND"):
        panel = page.get_by_role("region", name=number)
        async with page.expect_file_chooser() as dialog:
            await panel.get_by_role("button", name="Tải bản quét lên").click()
        file = {"name": "quét.pdf", "mimeType": "application/pdf", "buffer": pdf_of(number)}
        async with page.expect_navigation():
            await (await dialog.value).set_files(file)
    assert page.url.endswith(f"{ONE}/minutes")

    await page.set_viewport_size({"width": 390, "height": 844})  # a phone has the button too
    await user.follow("Xem trước để công khai")
    await user.sees("15/NQ-HĐND", within="#resolutions")
    async with page.expect_navigation():
        await page.get_by_role("button", name="Công khai", exact=True).click()

    assert len(clicks) == 10, clicks
    with closed.office.connect() as connection:
        rows = connection.execute(select(outgoing).order_by(outgoing.c.number)).all()
        sent = connection.scalars(select(deliveries.c.name).filter_by(state="sent")).all()
        public = session(connection, 1, soon())
    assert [row.state for row in rows] == ["issued", "issued"]
    assert sent == ["Đại biểu HĐND"]  # the resolution is in their dossier
    assert [bool(vote.names) for vote in public.votes] == [False]
    assert "/NQ-HĐND" in read_pdf(printed[1])
    assert rows[0].head in "".join(read_pdf(printed[0]).split())
    with portal_on(closed.office, closed.settings, soon()) as citizen:
        listed = await asyncio.to_thread(citizen.get, "/resolutions")
    assert "15/NQ-HĐND" in listed.text
