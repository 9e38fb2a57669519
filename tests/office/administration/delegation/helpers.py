"""What `test_workspace.py` shares with other tests."""

import io

import docx

from hub.auth.audit import ActingUser
from office.kit.changes import change
from office.papers.outgoing import operations
from office.papers.outgoing.tables import outgoing
from tests.office.papers.registers.desk import do

THEIRS = {
    "/office/petitions": "danh mục thuốc",
    "/office/voter-meetings": "Sau kỳ họp Quốc hội",
    "/office/letters": "thanh niên xung phong",
    "/office/supervision": "nhà ở xã hội",
}


def words_of(response) -> str:
    document = docx.Document(io.BytesIO(response.content))
    return " ".join(document.element.body.xpath(".//w:t/text()"))


def issue(house, paper: int) -> None:
    do(house.clerk, paper, "number")
    (scan,) = house.rows(outgoing, "pdf")[paper - 1]
    with change(house.office, ActingUser("VP01", ""), house.now) as tx:
        operations.issue_scan(tx, paper, scan)
