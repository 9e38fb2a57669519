"""From the upload to a draft, through the real pages, jobs and pipeline."""

import pytest
from sqlalchemy import select

from db.engine import write
from hub.auth.service import MINUTE
from office.kit.database.migrate import load_metadata
from office.kit.files.tables import uploads
from office.kit.jobs import queue
from office.kit.jobs.tables import jobs
from office.sessions.documents.pipeline.holding import held_path
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents, paper_items, renditions, versions
from tests.office.kit.files.sending import patch
from tests.office.sessions.documents.intake.conftest import ON_BOTH, Intake
from tests.office.sessions.documents.intake.files import (
    FEES,
    INTAKE,
    ROAD,
    TEXT,
    VAGUE,
    draft,
    locked,
    pdf,
    zipped,
)
from tests.office.sessions.documents.intake.mails import mailed
from tests.office.sessions.documents.pipeline.samples import GOODS, pdf_with_lines
from tests.support.machine import needs

pytestmark = [ON_BOTH, pytest.mark.timeout(240)]


def everything(intake: Intake) -> str:
    with intake.office.connect() as connection:
        tables = load_metadata().tables.values()
        return str([connection.execute(select(table)).all() for table in tables])


@pytest.mark.slow
def test_a_sure_file_is_filed_once_and_its_revision_is_offered_as_such(intake: Intake) -> None:
    packed = {"NQ.pdf": draft("50.000"), "NQ sửa.pdf": draft("60.000"), "lại.pdf": draft("50.000")}
    assert "Thả tệp, thư mục" in intake.view()
    intake.upload("gửi.zip", zipped(packed))
    assert "gửi.zip Đã tải lên, chờ đến lượt" in intake.view()
    intake.work()
    assert intake.rows(documents, "item", "kind", "title") == [("i2", "draft_resolution", FEES)]
    assert "Đúng tệp này đã được tải lên" in intake.view("?view=aside")
    assert "1 tệp tài liệu cần xem lại" in intake.clerk.open("/office").text
    assert "chữ với “NQ.pdf”. Là bản sửa?" in intake.view()
    intake.clerk.fill_in(intake.form(), reason="Tăng mức thu")
    made = [(1, 1, "draft", ""), (1, 2, "draft", "Tăng mức thu")]
    assert intake.rows(versions, "document", "number", "state", "reason") == made
    assert "Dự thảo nghị quyết · lần 2 · Bản nháp" in intake.view()


@pytest.mark.slow
def test_an_attachment_is_filed_and_a_mail_without_any_is_explained(intake: Intake) -> None:
    intake.upload("thư.eml", mailed({"Nghị quyết.pdf": draft("50.000")}))
    intake.upload("quên.eml", mailed({}))
    intake.work()
    assert intake.rows(documents, "item", "title") == [("i2", FEES)]
    assert intake.rows(renditions, "name") == [("Nghị quyết.pdf",)]
    assert "không có tài liệu đính kèm" in intake.view("?view=failed")


@pytest.mark.slow
def test_the_clerk_settles_a_doubtful_file_and_nothing_typed_is_lost(intake: Intake) -> None:
    intake.upload("mơ hồ.pdf", pdf(VAGUE, number="7/TTr-UBND"), path="Mục 3/mơ hồ.pdf")
    intake.work()
    assert "mơ hồ.pdf Mục nào?" in intake.view()
    clerk, vague = intake.clerk, intake.form()
    assert clerk.browser.get(f"{vague}/picture").content[8:12] == b"WEBP"
    assert clerk.browser.get(f"{vague}/pdf").content.startswith(b"%PDF")
    clerk.follow(clerk.send(vague, act="aside"))
    intake.view("?view=aside")
    clerk.follow(clerk.send(vague, act="restore"))
    assert clerk.fill_in(vague, day="31/02/2026", title="<b>Gõ lại</b>").status_code == 400
    assert "&lt;b&gt;Gõ lại" in clerk.page
    assert clerk.fill_in(vague, day="", item="*", other="gone").status_code == 400
    intake.view()
    assert [clerk.fill_in(vague).status_code for _ in range(2)] == [303, 303]
    assert intake.rows(documents, "item", "number", "title") == [("i3", "7/TTr-UBND", VAGUE)]
    assert clerk.browser.get(f"{vague}/picture").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize(("first", "act"), [(1, "aside"), (2, "accept")])
def test_of_two_files_with_one_text_enter_keeps_one_whatever_was_done_first(
    intake: Intake, first: int, act: str
) -> None:
    for number in (1, 2):
        intake.upload(f"{number}.pdf", pdf(VAGUE, text=TEXT) + b"\n" * number)
    intake.work()
    assert "Cùng văn bản với “1.pdf”" in intake.view("?file=2")
    facts = {"way": "document", "kind": "submission", "title": VAGUE}
    intake.post(f"{INTAKE}/files/{first}", act=act, **facts)
    intake.view()
    intake.clerk.fill_in(intake.form())
    assert "Cần người xem lại 0" in intake.view()
    assert intake.rows(documents, "title") == [(VAGUE,)]


@pytest.mark.slow
def test_only_its_uploader_releases_a_file_with_a_doubtful_mark(intake: Intake) -> None:
    intake.upload("nong san.pdf", pdf_with_lines(GOODS))
    intake.work()
    assert held_path(1) in intake.clerk.open(f"{INTAKE}?view=failed").text
    assert held_path(1) in intake.clerk.open("/office").text
    with intake.office.connect() as connection:
        uploader = connection.execute(unfinished.select()).one().held_for
    for person, status in (("somebody else", 404), (uploader, 303)):
        with write(intake.office) as connection:
            connection.execute(unfinished.update().values(held_for=person))
        if person == uploader:
            assert "nong san.pdf" in intake.clerk.open(held_path(1)).text
        assert intake.post(held_path(1), act="release").status_code == status
    intake.work()
    assert intake.rows(renditions, "state") == [("ready",)]


@pytest.mark.slow
def test_a_secret_in_a_zip_leaves_only_a_line_even_if_the_job_runs_again(intake: Intake) -> None:
    content = zipped({"Chiến dịch Zebra/Zebra.pdf": pdf("Kế hoạch Zebra", text="TỐI MẬT")})
    intake.upload("Zebra.zip", content, path="Zebra/Zebra.zip")
    (parts,) = intake.doors.settings.files_dir.glob("parts/*")
    intake.work()
    parts.write_bytes(content)
    with write(intake.office) as connection:  # as after a kill just before the job's last step
        connection.execute(uploads.update().values(name="Zebra.zip"))
        connection.execute(jobs.update().filter_by(id=1).values(state="running", due_at=0))
    intake.work()
    assert intake.rows(renditions, "state") == [("erased",)]
    assert "Zebra" not in everything(intake)
    assert not list(intake.doors.settings.files_dir.glob("*/*"))
    assert "Một tệp đã bị xóa tên tệp không được lưu Trang 1 có dấu" in intake.view()
    assert intake.post(intake.form(), act="paper").status_code == 400
    intake.post(intake.form(), act="paper", item="i3")
    assert intake.rows(paper_items, "session", "item") == [(1, "i3")]
    assert "Một tệp đã bị xóa" not in intake.view("?view=failed")
    assert "tài liệu giấy" in intake.announce("a.pdf", 9, "?item=i3").text


@pytest.mark.slow
@needs("bubblewrap", "libreoffice", "tesseract")
def test_a_failed_file_says_why_and_a_password_opens_it(intake: Intake) -> None:
    intake.upload("khóa.pdf", locked("Ky hop 3"))
    intake.upload("web.docx", b"<html><body>Xin chao</body></html>")
    intake.work()
    page, listed = intake.view(), intake.clerk.browser.get(f"{INTAKE}/failures").text
    for why in ("Tệp có mật khẩu", "một trang web"):
        assert (page.count(why), listed.count(why)) == (1, 1), why
    assert (page.count("Thử lại"), page.count("Chọn tệp khác")) == (0, 1)
    intake.post(f"{INTAKE}/files/2", act="close")
    intake.post(f"{INTAKE}/files/1", act="retry", password="Ky hop 3")
    assert "khóa.pdf Chờ đọc" in intake.view()
    intake.work()
    assert "Cần người xem lại 1 Không đọc được 0" in intake.view()
    assert "Xóa hẳn “khóa.pdf”?" in intake.view("?ask=erase")
    intake.post(intake.form(), act="erase")
    assert "khóa" not in everything(intake)


@pytest.mark.slow
def test_an_upload_that_is_refused_stopped_or_broken_off_leaves_one_line(intake: Intake) -> None:
    refused = [("a.pdf", 0), ("a.pdf", 0), ("đ" * 200 + ".pdf", 2 << 30)]
    assert [intake.announce(*one).status_code for one in refused] == [400, 400, 413]
    assert "Chưa xác nhận" in intake.announce("a.pdf", 9, declared="").text
    for hint in ("?item=gone", "?document=9"):
        assert "không còn" in intake.announce("a.pdf", 9, hint).text
    intake.upload("b.pdf", b"%PDF-")
    intake.post("/office/jobs/1", act="stop")
    half = intake.announce("dở.pdf", 3000).headers["location"]
    patch(intake.clerk, half, 0, bytes(1024))
    intake.now += MINUTE
    page = intake.view()
    for why in ("Tệp rỗng", "lớn hơn 500 MB", "tệp đã bị dừng", "tải được 1 KB trong 3 KB"):
        assert page.count(why) == 1, why
    intake.post(f"{INTAKE}/failures", upload=half.rpartition("/")[2])
    assert "dở.pdf" not in intake.view()


@pytest.mark.long
def test_the_address_names_an_item_or_a_document_and_a_lost_worker_doubles_nothing(
    intake: Intake,
) -> None:
    intake.upload("a.pdf", pdf(ROAD, Kind.REPORT), "?item=i1")
    with write(intake.office) as connection:  # a worker takes the job and is never heard of again
        now = queue.queue_time(connection)
        queue.claim(connection, ["intake.receive"], now - queue.LEASE)
    intake.work()
    assert intake.rows(documents, "item", "number") == [("i1", "")]
    assert f"bản mới của “{ROAD}”" in intake.view("?document=1")
    intake.upload("b.pdf", pdf(VAGUE, number="5/TTr-UBND"), "?document=1")
    intake.work()
    intake.view("?document=1")
    intake.clerk.fill_in(intake.form())
    assert intake.rows(documents, "title", "number") == [(ROAD, "5/TTr-UBND")]
    assert intake.rows(versions, "number", "reason") == [(1, ""), (2, "Bản đã chỉnh sửa")]


@pytest.mark.slow
def test_only_an_invitations_file_without_a_risk_is_sent_unseen(intake: Intake) -> None:
    intake.upload("NQ.pdf", draft("50.000"), send="yes")  # which a council's session ignores
    intake.work()
    intake.upload("gửi.zip", zipped({"sửa.pdf": draft("60.000"), "mơ hồ.pdf": pdf(VAGUE)}))
    with write(intake.office) as connection:
        args = connection.scalars(select(uploads.c.args)).first()
        connection.execute(uploads.update().values(args=args | {"send": True}))
    intake.work()
    assert intake.rows(versions, "document", "state") == [(1, "draft"), (2, "issued")]
    assert "Là bản sửa?" in intake.view()


@pytest.mark.slow
def test_an_empty_review_speaks_only_of_the_files_that_were_read(intake: Intake) -> None:
    intake.upload("quên.eml", mailed({}))
    intake.work()
    assert "Không đọc được 1" in (shown := intake.view("?view=review"))
    assert "Trong các tệp đã đọc được, không" in shown
