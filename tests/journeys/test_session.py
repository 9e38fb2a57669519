"""The office's work before and after a session."""

import pytest

from hub.auth.service import Door
from office.decisions.opinions.tables import answers
from office.decisions.record.account import Part
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.sync import follow
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents
from tests.office.decisions.record.minutes.desk import MINUTES, MORNING, secretary_of
from tests.office.decisions.record.resolutions import council as resolutions
from tests.office.decisions.record.resolutions.conftest import voted
from tests.office.secretariat import ONE
from tests.office.sessions.documents.dossiers.sittings import on_tablet
from tests.office.sessions.documents.intake.conftest import intake
from tests.office.sessions.documents.intake.files import FEES, INTAKE, pdf
from tests.office.sessions.members.council import council
from tests.office.sessions.session.importing.lists import LIST, PROGRAMME
from tests.support.days import day_ahead

__all__ = ["intake", "voted"]


@pytest.mark.slow
async def test_preparation_a_session_is_imported_from_programme_and_roster(office, user):
    await user.open(office.opens(council()).visitor("C1"), "/office/import")
    await user.field("Chương trình, danh sách đại biểu").set_input_files(
        [
            {"name": name, "mimeType": "text/csv", "buffer": text.encode()}
            for name, text in (("chuong-trinh.csv", PROGRAMME), ("dai-bieu.csv", LIST))
        ]
    )
    await user.follow("Xem trước")
    await user.follow("Lưu kỳ họp")
    meeting = office.meeting(2)
    assert [it.title for it in meeting.items.values()] == [
        "Khai mạc",
        "Báo cáo ngân sách",
        "Bế mạc",
    ]
    assert "Lương Bích Ngà" in [it.name for it in meeting.people.values()]


@pytest.mark.slow
async def test_convening_the_notice_reaches_a_members_page_and_is_answered(office, user):
    clerk = office.opens(council(day_ahead(25))).visitor("C1")
    await user.open(clerk, f"{ONE}/convening")
    await user.follow("Gửi 6 đại biểu")

    await user.open(office.visitor("A5", Door.SEAT), "/my")
    await user.follow("Trả lời giấy triệu tập")
    await user.sees("Số 1, Trầm Hương")
    await user.follow("Sẽ dự")
    clerk.browser.cookies.set("nt-language", "vi")
    clerk.open(f"{ONE}/convening/answers")
    assert "5 đại biểu chưa trả lời" in clerk.text()
    assert "Đã chắc 1 " in clerk.text()


@pytest.mark.slow
async def test_opinions_a_form_is_sent_and_answered(office, papers, user):
    await user.open(office.opens(council(day_ahead(25))).visitor("C1"), "/office/opinions/new")
    await user.fill("Câu hỏi", "Chất vấn gì?")
    await user.fill("Các phương án", "Đất đai\nThuốc\nRác thải")
    await user.fill("Mỗi người chọn tối đa", "2")
    await user.fill("Ngày hết hạn", day_ahead(3))
    await user.follow("Lưu và xem trước")
    await user.follow("Gửi 6 đại biểu")

    await user.open(office.visitor("A5", Door.SEAT), "/my/opinions/1")
    await user.tick("Thuốc")
    await user.sees("Đã chọn 1 trong 2")
    await user.follow("Gửi ý kiến")
    with papers.office.connect() as connection:
        answer = connection.execute(answers.select()).one()
    assert (answer.person, answer.chosen) == ("A5", [1])


async def test_documents_an_uploaded_file_is_filed_under_its_item(intake, user):
    await user.open(intake.clerk, INTAKE)
    await user.upload("Chọn tệp", "to-trinh.pdf", pdf(FEES))
    await user.press("Không chứa bí mật nhà nước")
    await user.sees("Đã tải lên, chờ đến lượt")
    intake.work()
    await user.sees(FEES)
    assert intake.rows(documents, "item", "title") == [("i2", FEES)]


@pytest.mark.slow
async def test_documents_one_is_issued_to_a_single_group(office, papers, user):
    version = papers.add(["Điều 1."], item="2", kind=Kind.REPORT, issued=False)
    await user.open(office.opens(council()).visitor("C1"), f"{ONE}/documents")
    await user.field("Báo cáo: Mức hỗ trợ sau bão").check()
    await user.follow("Gửi 1 tài liệu")
    await user.tick("Tôi được giao tự duyệt")
    await user.tick("Chỉ một số Ban, tổ hoặc một số người")
    await user.tick("Tổ 5")
    await user.follow("Gửi 1 tài liệu")
    assert [on_tablet(office.visitor(who, Door.SEAT)) for who in ("A5", "A6")] == [[version], []]


@pytest.mark.slow
async def test_minutes_a_line_of_the_draft_is_corrected(office, user):
    await user.open(secretary_of(office, MORNING), MINUTES)
    await user.sees("Mức hỗ trợ", "Nguyễn Văn A5")
    await user.page.get_by_text("Địa điểm: Số 1, Trầm Hương").click()
    await user.page.wait_for_url("**/minutes?line=venue")
    await user.page.get_by_text("Sửa dòng này").click()
    await user.fill("Nội dung", "Địa điểm: Số 2, Trầm Hương.")
    await user.fill("Lý do sửa", "Đổi phòng họp")
    await user.follow("Lưu")
    await user.sees("Địa điểm: Số 2, Trầm Hương.", within="#draft")


@pytest.mark.slow
async def test_resolutions_adopted_amendments_enter_the_text(office, papers, voted, user):
    account = account_in(papers.settings, papers.office, 1, Part.WHOLE)
    follow(papers.office, papers.settings, account, office.hub.clock.now())
    office.hub.start()
    secretary = office.visitor("S1")
    await user.open(secretary, resolutions.page_of("aid"))
    await user.follow("Sửa tại đây")  # the one amendment that names no exact words
    await user.page.fill("#text", "Ủy ban nhân dân cấp xã chi trả trong 07 ngày.")
    await user.follow("Lưu chỗ sửa")
    await user.sees("hỗ trợ 12.000.000 đồng/ha", "chi trả trong 07 ngày", "do bão, lũ", "Trình ký")
