"""What `test_board.py` shares with other tests."""

import pytest

from office.sessions.documents.operations import Facts, add_document
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import renditions
from tests.office.oversight.draft_board.council import BUDGET, NEW

BOARD = "/office/sessions/1/drafts"
FEES = "Quy định mức thu phí <b>chợ"
NAME = "Dự thảo Nghị quyết quy định mức thu phí <b>chợ"


def register(council, **more):
    typed = {"title": FEES, "kind": "resolution", "submitter": "so y te", "committee": BUDGET}
    return council.send(NEW, **typed | {"place": "1:"} | more)


@pytest.fixture
def assigned(council):
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    register(council)
    council.send(f"{BOARD}/assigned", BOARD, paper="12/TB-TTHĐND")
    [(council.item,)] = council.drafts("item")
    return council


def file_appraisal(council):
    """Add the document as a committee's meeting or a clerk's upload does."""
    with council.change() as tx:
        new = renditions.insert().values(name="a.pdf", state="ready").returning(renditions.c.id)
        facts = Facts(session=1, item=council.item, kind=Kind.VERIFICATION, title="Thẩm tra")
        added = add_document(tx, facts, tx.connection.scalar(new))
    council.work()
    return added
