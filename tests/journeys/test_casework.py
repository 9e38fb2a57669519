"""Petitions, letters, feedback, tasks, supervision, the ledger and the command centre."""

import asyncio
from datetime import date, timedelta

import pytest

from hub.auth.service import Door
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback.tables import cases, photos
from office.casework.letters.tables import letters, writers
from office.casework.petitions.tables import petitions
from office.casework.tasks.tables import tasks
from office.oversight.ledger.sync import follow
from office.oversight.ledger.thread import threads
from office.oversight.supervision.visits.tables import entries
from tests.hub.auth.hall import SON
from tests.office.casework.letters.counter import WRITER
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.petitions.meetings import planning
from tests.office.casework.petitions.sending.desk import Desk
from tests.office.kit.files.sending import PDF
from tests.office.oversight.centre.wall.helpers import report_urgent
from tests.office.oversight.ledger import hall
from tests.office.oversight.supervision.visits import travelling
from tests.portal.phone.land import settled
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


@pytest.mark.slow
async def test_petitions_one_is_typed_at_a_meeting_and_classified(backoffice, user):
    planning.add_communes(backoffice.office)
    planning.plan(backoffice.clerk)
    await user.open(backoffice.clerk, planning.TYPING)
    await user.sees("kiến nghị tiếp theo")
    await user.fill("Kiến nghị 1", planning.BRIDGE)
    await user.page.keyboard.press("Enter")
    await user.sees("1 kiến nghị đã ghi")
    await user.follow("Xong cuộc tiếp xúc này")

    await user.open(backoffice.clerk, "/office/petitions/triage")
    await user.tick("Cấp tỉnh")
    await user.fill("Chủ trì", "Ban Quản lý dự án")
    await user.follow("Giao Ban Quản lý dự án")
    assert backoffice.rows(petitions, "text", "place", "state", "level", "body") == [
        (planning.BRIDGE, "xã Ưu Lộc", "classified", "province", "Ban Quản lý dự án")
    ]


@pytest.mark.slow
async def test_petitions_choosing_the_competence_fills_in_the_suggested_body(backoffice, user):
    raised(backoffice.office, "Trạm y tế thiếu bác sĩ.")
    await user.open(backoffice.clerk, "/office/petitions/triage")
    await user.sees("Chưa có căn cứ đủ tin cậy")
    await user.page.keyboard.type("61")  # the first has no body, and moves the cursor there
    await user.follow("Giao Sở Y tế")
    assert backoffice.rows(petitions, "level", "body") == [("province", "Sở Y tế")]


async def test_petitions_one_is_answered_with_evidence_and_evaluated(backoffice, user):
    desk = Desk(backoffice)
    desk.send(petition := desk.add("Trạm y tế thiếu bác sĩ."))
    await user.open(desk.official(), f"/office/answers/{petition}")
    await user.fill("Trả lời cử tri", "Đã bố trí hai bác sĩ.")
    await user.tick("Đã giải quyết xong")
    async with user.page.expect_navigation():
        await user.upload("Thêm ảnh hoặc tệp", "quyet-dinh.pdf", PDF)
    await user.follow("Gửi kèm 1 minh chứng")

    await user.open(desk.clerk, "/office/petitions/evaluation")
    await user.sees("Đã bố trí hai bác sĩ.", "quyet-dinh.pdf")
    await user.tick("Đã giải quyết xong")
    await user.follow("Ghi “đã giải quyết xong”")
    assert desk.read(petition, "state", "result") == ("evaluated", "resolved")


@pytest.mark.slow
async def test_letters_a_denunciation_is_registered_and_its_writer_hidden(backoffice, user):
    await user.open(backoffice.clerk, "/office/letters/new")
    await user.select("Loại đơn", "Tố cáo")
    await user.fill("Họ tên", WRITER["name"])
    await user.fill("Địa chỉ", WRITER["address"])
    await user.fill("Nội dung", "Tôi là y tá của thôn, bị thu phí.")
    await user.fill(
        "Nếu là tố cáo: tóm tắt trung tính, không để nhận ra người gửi", "Thu phí trái quy định."
    )
    await user.follow("Vào sổ")
    await user.sees("Đơn tố cáo số 1/2026", "Thu phí trái quy định.")
    assert WRITER["name"] not in await user.page.content()
    assert backoffice.rows(letters, "kind", "received") == [("denunciation", date(2026, 11, 30))]
    assert backoffice.rows(writers, "protected") == [(True,)]


@pytest.mark.slow
async def test_feedback_a_report_is_taken_at_the_counter(backoffice, street, user):
    settled(street)
    await user.open(backoffice.clerk, "/office/feedback/counter")
    await user.page.locator("#qr").wait_for()
    await user.fill("1. Việc gì", "Nhà đang cháy")
    await user.sees("Cứu hỏa, cứu nạn 114")
    await user.select("2. Xã, phường", "xã Phúc Lĩnh")
    await user.select("3. Loại việc", "Việc khác")
    await user.press("Ghi nhận và in phiếu")
    await user.sees("Người tiếp theo")
    await asyncio.to_thread(wait_until, lambda: backoffice.rows(cases, "id"), PATIENCE)
    assert backoffice.rows(cases, "channel", "place", "urgent") == [
        ("counter", "xã Phúc Lĩnh", True)
    ]


@pytest.mark.slow
async def test_feedback_a_report_is_routed_and_answered_with_a_photo(backoffice, street, user):
    settled(street)
    case = street.reported()
    await user.open(backoffice.clerk, "/office/feedback/screen")
    await user.fill("Tiêu đề", "Ổ gà trước trạm y tế")
    await user.fill("Cơ quan chủ trì", "Sở Y tế")
    await user.follow("Giao xử lý")

    await user.open(street.official(), f"/office/cases/{case}")
    await user.sees("Ổ gà trước trạm y tế")
    photo = picture("road", mended=True).getvalue()
    await user.upload("Chụp hoặc chọn ảnh", "nham.jpg", photo, "image/jpeg")
    await user.press("Gỡ")
    assert await user.page.locator("[data-chosen] li").count() == 0
    await user.upload("Chụp hoặc chọn ảnh", "sau.jpg", photo, "image/jpeg")
    await user.sees("Gỡ")
    await user.fill("Đã làm gì", "Đã vá mặt đường.")
    await user.fill("Đơn vị thực hiện", "Tổ hạ tầng")
    await user.follow("Gửi kết quả")
    assert backoffice.rows(cases, "state", "body") == [("reviewing", "Sở Y tế")]
    assert backoffice.rows(photos, "answer") == [(1,)]


@pytest.mark.slow
async def test_tasks_an_instruction_is_given_reported_and_accepted(backoffice, street, user):
    due = street.today + timedelta(days=20)
    await user.open(backoffice.clerk, "/office/tasks/new")
    await user.fill("Ai chỉ đạo", "Chủ tịch, họp giao ban")
    await user.fill("Lời chỉ đạo", f"Giao Sở Y tế bố trí bác sĩ, chậm nhất ngày {due:%d/%m/%Y}.")
    await user.follow("Tách thành nhiệm vụ")
    await user.follow("Giao 1 nhiệm vụ")
    assert backoffice.rows(tasks, "body", "due") == [("Sở Y tế", due)]

    await user.open(street.official(), "/office/work/1")
    await user.fill("Nội dung báo cáo", "Đã có bảy bác sĩ.")
    await user.tick("Đã hoàn thành")
    async with user.page.expect_navigation():
        await user.upload("Thêm ảnh hoặc tệp", "quyet-dinh.pdf", PDF)
    await user.follow("Gửi kèm 1 minh chứng")

    await user.open(backoffice.clerk, "/office/tasks/1")
    await user.sees("Đã có bảy bác sĩ.")
    await user.follow("Chấp nhận")
    assert street.read(1, "status") == ("done",)


@pytest.mark.slow
async def test_supervision_a_delegate_takes_notes_on_a_visit(backoffice, user):
    travelling.add_supervision(backoffice.office, **{SON: "Cao Đình Quốc Sơn"})
    travelling.plan(backoffice.clerk, [SON])
    await user.open(backoffice.signed_in(SON, Door.SEAT), travelling.OWN)
    await user.sees("Trang này đã sẵn trên máy")
    await user.fill("Ghi chú", "Mái kho bị dột")
    await user.press("Lưu ghi chú")
    await user.sees("1 mục đã ghi")
    await user.follow("Tôi đã ghi xong")
    assert backoffice.rows(entries, "text") == [("Mái kho bị dột",)]

    await user.open(backoffice.clerk, travelling.ONE)
    await user.sees("Mái kho bị dột", "Đã gửi hết")


@pytest.mark.slow
async def test_ledger_a_petition_is_linked_to_a_question_and_its_promise(backoffice, user):
    hall.hold(backoffice.doors.engine)
    petition = raised(backoffice.office, "Đề nghị làm tiếp kè sông Trầm.")
    follow(backoffice.office, backoffice.doors.settings)
    await user.open(backoffice.clerk, "/office/ledger")
    await user.follow("Xem từng gợi ý")
    await user.follow("Nối")
    with backoffice.office.connect() as connection:
        [thread] = threads(connection, petition=petition)
    assert [one.text for one in thread.promises] == ["Hoàn thành kè sông Trầm trước mùa lũ"]


@pytest.mark.slow
async def test_centre_a_comment_is_checked_and_a_figure_leads_to_its_cases(street, user):
    street.routed()
    street.routed()
    await user.open(street.house.clerk, "/office/centre")
    await user.follow("Bảng số liệu đầy đủ")
    await user.fill("Nhận xét đưa vào báo cáo", "Nhận 2 phản ánh, xong 777.")
    await user.sees("Không thấy trong bảng: 777")
    await user.fill("Nhận xét đưa vào báo cáo", "")
    await user.follow("2: Phản ánh hiện trường, Mới nhận")
    assert await user.page.get_by_role("row", name="Ổ gà").count() == 2


@pytest.mark.slow
async def test_centre_the_wall_shows_a_new_urgent_report_by_itself(office, user):
    report_urgent(office.opens())
    await user.open(office.visitor("C1"), "/office/centre/wall")
    await user.sees("Cần gấp: Đường, cầu, cống")
    report_urgent(office)
    await user.sees("2 phản ánh khẩn")
