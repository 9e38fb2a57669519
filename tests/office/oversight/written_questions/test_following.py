"""A written question follows its task: back to waiting, to another body, or to a refusal."""

import re

import pytest

from office.casework.tasks import operations
from office.casework.tasks.tables import tasks
from tests.hub.auth.hall import HA
from tests.office.oversight.written_questions.asking import OFFICE, OWN, Asking, read, send
from tests.office.papers.paperwork.issuing import issue_paper

pytestmark = pytest.mark.slow
QUESTION = f"{OWN}/1"


@pytest.fixture
def shop(backoffice) -> Asking:
    shop = Asking(backoffice)
    shop.ask()
    issue_paper(backoffice, "question-letter:1")
    return shop


def reopen(shop: Asking) -> int:
    with shop.change() as tx:
        operations.reopen(tx, 1, "Gửi nhầm văn bản")
    return tx.id


@pytest.mark.parametrize("objects", [False, True])
def test_a_question_waits_again_when_its_task_is_reopened(shop, objects):
    shop.judge(shop.report(1, text="Văn bản nhầm."))
    assert "Văn bản nhầm." in read(shop.delegate, QUESTION)
    [file] = re.findall(rf'href="({QUESTION}/files/\d+)"', shop.delegate.page)
    if objects:
        send(shop.delegate, f"{QUESTION}/object", objection="Lạc đề.", wish="clarify")
    reopen(shop)
    assert shop.notices(HA) == []
    assert "đã trả lời chất vấn" not in read(shop.delegate, "/my")
    assert "kiến nghị về trả lời" not in read(shop.clerk, "/office")
    shop.wait(60)
    page = read(shop.delegate, QUESTION)
    assert "Chờ trả lời" in page
    assert not re.search("Văn bản nhầm|Lạc đề", page)
    assert shop.delegate.open(file).status_code == 404

    shop.judge(shop.report(1, text="Văn bản đúng."))
    page = read(shop.delegate, QUESTION)
    assert "Văn bản đúng." in page
    assert not re.search("Văn bản nhầm|Lạc đề", page)
    assert shop.notices(HA) == ["answered"]
    send(shop.delegate, f"{QUESTION}/object", objection="Chưa rõ.", wish="clarify")


def test_undoing_a_decision_on_the_task_corrects_the_question_and_its_notice(shop):
    shop.judge(shop.report(1, text="Cấp đủ."))
    with shop.change() as tx:
        accepted = tx.id - 1
    reopened = reopen(shop)
    for undone, stage, notices in ((reopened, "Đã", ["answered"]), (accepted, "Chờ", [])):
        with shop.change() as tx:
            tx.undo(undone)
        assert f"{stage} trả lời" in read(shop.delegate, QUESTION)
        assert shop.notices(HA) == notices


@pytest.mark.both_databases
@pytest.mark.parametrize("objects", [False, True])
def test_a_refusal_reaches_the_delegate_and_the_office_readdresses_it(shop, objects):
    shop.judge(shop.report(1, "not_implemented", text="Việc của Sở Xây dựng."))
    assert shop.notices(HA) == ["unanswered"]
    shop.wait(90)
    assert "Giám đốc Sở Y tế không trả lời chất vấn" in read(shop.delegate, "/my")
    assert "Việc của Sở Xây dựng." in read(shop.delegate, QUESTION)
    assert "Chuyển lại 1 chất vấn" in read(shop.clerk, "/office")
    assert shop.delegate.open(f"{QUESTION}/readdress").status_code == 303
    if objects:
        send(shop.delegate, f"{QUESTION}/object", objection="Đùn đẩy.", wish="session")
        assert re.search("Việc của Sở Xây dựng.*Đùn đẩy", read(shop.clerk, f"{OFFICE}/1"))

    send(shop.clerk, f"{OFFICE}/1/readdress", body="Sở Xây dựng")
    assert shop.house.rows(tasks, "body", "status")[1:] == [("Sở Xây dựng", "not_done")]
    assert re.search("Chờ trả lời.*Giám đốc Sở Xây dựng", read(shop.delegate, QUESTION))
    assert shop.notices(HA) == []
    shop.judge(shop.report(2, body=shop.roads, text="Sẽ xây."))
    assert "Sẽ xây." in read(shop.delegate, QUESTION)


def test_a_question_follows_a_task_that_is_reassigned_or_cancelled(shop):
    with shop.change() as tx:
        operations.reassign(tx, 1, shop.roads)
    assert "Giám đốc Sở Xây dựng" in read(shop.clerk, OFFICE)
    with shop.change() as tx:
        operations.cancel(tx, 1, "Trùng chất vấn khác")
    assert "Trùng chất vấn khác" in read(shop.delegate, QUESTION)
    reopen(shop)
    assert ("Chờ trả lời" in read(shop.delegate, QUESTION), shop.notices(HA)) == (True, [])
    with shop.change() as tx:
        operations.cancel(tx, 1, "Không cần nữa")
    send(shop.delegate, f"{QUESTION}/accept")
    assert re.search("Đã kết thúc.*Không cần nữa", read(shop.delegate, QUESTION))
