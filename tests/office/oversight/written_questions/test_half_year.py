"""Half a year of written questions on an empty installation."""

import pytest

from office.casework.tasks.tables import tasks
from office.oversight.written_questions.tables import questions
from tests.office.kit.files.sending import PDF
from tests.office.oversight.written_questions.asking import OFFICE, OWN, Asking, read, send
from tests.office.papers.paperwork.issuing import (
    annul_paper,
    issue_paper,
    last_edition,
    submit_paper,
)
from tests.office.secretariat import read_pdf

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]


def printed(shop, subject):
    pdf = shop.clerk.open(f"/office/papers/{subject.replace(':', '/')}/file").content
    return " ".join(read_pdf(pdf).split())


def owed(shop):
    return [(status, str(due)) for status, due in shop.house.rows(tasks, "status", "due")]


def test_half_a_year(backoffice):
    shop = Asking(backoffice)

    # The delegate corrects the question while its letter waits for the signature.
    shop.ask()
    submit_paper(backoffice, "question-letter:1")
    send(shop.delegate, f"{OWN}/1/edit", text="Bao giờ ba trạm y tế có thuốc?")
    assert last_edition(backoffice, "question-letter:1").state == "returned"
    issue_paper(backoffice, "question-letter:1")
    letter = printed(shop, "question-letter:1")
    assert "Kính gửi: Giám đốc Sở Y tế Ngày 30/11/2026, đại biểu" in letter
    assert "Bao giờ ba trạm y tế có thuốc?" in letter
    assert "chậm nhất 20 ngày kể từ ngày nhận được" in letter
    shop.wait(3)
    send(shop.clerk, f"{OFFICE}/1/delivery", day="02/12/2026")
    assert owed(shop) == [("not_done", "2026-12-22")]

    # The answer is late, and comes on paper.
    shop.wait(25)
    assert "Quá hạn 22/12/2026" in read(shop.clerk, OFFICE)
    path = f"{OFFICE}/1/answer"
    shop.clerk.open(path)
    answer = {"notation": "15/SYT-VP", "day": "28/12/2026", "text": "Đang đấu thầu."}
    assert shop.clerk.hand_in(path, "tra-loi.pdf", PDF, **answer).status_code == 303
    assert owed(shop) == [("done", "2026-12-22")]
    assert "Đang đấu thầu. tra-loi.pdf" in read(shop.delegate, f"{OWN}/1")
    assert "27/01/2027" in shop.delegate.text()

    # An objection on the last day. The first ruling is wrong, and is annulled.
    shop.wait(30)
    send(shop.delegate, f"{OWN}/1/object", objection="Chưa có thời hạn.", wish="session")
    shop.wait(14)
    shop.clerk.open("/office/outgoing")
    assert shop.clerk.fill_in("/office/registers/year").status_code == 303
    send(shop.clerk, f"{OFFICE}/1/rule", ruling="close", ruling_text="Đã rõ.")
    assert "Đã rõ." not in read(shop.delegate, f"{OWN}/1")
    issue_paper(backoffice, "question-ruling:1")
    assert "Đã kết thúc" in read(shop.delegate, f"{OWN}/1")
    annul_paper(backoffice, "question-ruling:1")
    send(shop.clerk, f"{OFFICE}/1/rule", ruling="clarify", ruling_text="Nêu rõ ngày cấp thuốc.")
    assert issue_paper(backoffice, "question-ruling:1").notation == "02/TB-TTHĐND"
    ruling = printed(shop, "question-ruling:1")
    assert "Ngày 10/02/2027, Thường trực Hội đồng nhân dân đã xem xét" in ruling
    assert "Sở Y tế. Vấn đề chất vấn: Thiếu thuốc" in ruling
    assert "Yêu cầu Giám đốc Sở Y tế trả lời làm rõ thêm" in ruling
    assert owed(shop)[1] == ("not_done", "2027-03-02")
    shop.wait(10)
    shop.judge(shop.report(2, text="Cấp đủ ngày 01/03."))
    send(shop.delegate, f"{OWN}/1/accept")
    assert "Đại biểu đồng ý ngày 20/02/2027" in read(shop.clerk, f"{OFFICE}/1")

    # A forwarded question is withdrawn, and its task with it.
    shop.wait(30)
    shop.ask(topic="Xe cấp cứu", text="Vì sao thiếu xe?")
    issue_paper(backoffice, "question-letter:2")
    send(shop.delegate, f"{OWN}/2/withdraw", reason="Đã có xe")
    assert owed(shop)[2][0] == "withdrawn"

    # An objection comes too late, from the delegate's page and on paper.
    shop.ask(body="Sở Xây dựng", topic="Cầu", text="Bao giờ sửa cầu?")
    issue_paper(backoffice, "question-letter:3")
    shop.wait(14)
    shop.judge(shop.report(4, body=shop.roads))
    shop.wait(55)
    assert "Đã kết thúc" in read(shop.delegate, f"{OWN}/3")
    assert shop.delegate.open(f"{OWN}/3/object").status_code == 303
    send(shop.clerk, f"{OFFICE}/3/object", 400, objection="Chưa rõ.", wish="clarify")
    assert "Ngày này không được sau 05/05/2027." in shop.clerk.text()
    assert backoffice.rows(questions, "stage") == [("closed",), ("withdrawn",), ("answered",)]
