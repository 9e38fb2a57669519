"""A body's paper is finished in Word, and its recipients follow its conclusions."""

import io

import docx
import pytest

from office.documents.operations import mark_paper_item
from office.outgoing.recall import recall
from office.outgoing.tables import outgoing
from office.paperwork.tables import texts
from tests.office.meetings.council import LEGAL, STANDING
from tests.office.proceedings.test_papers import Clerk, path_of

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
DIFFERS = "In 1 line of the Word version, figures differ"


@pytest.fixture
def clerk(office):
    with office.tables() as engine:
        yield Clerk(office, engine)


def upload(clerk, path, changes):
    file = docx.Document(io.BytesIO(clerk.web.browser.get(f"{path}/file?docx").content))
    for node in file.element.body.xpath(".//w:t"):
        for old, new in changes.items():
            node.text = node.text.replace(old, new)
    file.save(content := io.BytesIO())
    clerk.web.open(path)
    clerk.web.follow(clerk.web.hand_in(f"{path}/word", "bien-ban.docx", content.getvalue()))
    return clerk.web.text()


def test_minutes_are_finished_in_word_and_the_signer_sees_a_changed_count(clerk, office):
    number = clerk.council.held(LEGAL)
    path = path_of(number, "minutes")
    clerk.start()
    clerk.web.open(path)
    assert clerk.web.hand_in(f"{path}/word", "bien-ban.docx", b"no file of Word").is_client_error
    title = office.meeting(number).session.name
    changes = {
        "(5/5)": "(4/5)",
        "Phòng họp 1": "Phòng họp 1, nhà khách",
        "Thành viên Ban": "Các ủy viên Ban",
    }
    assert DIFFERS in upload(clerk, path, changes | {title: "Phiên họp bất thường"})
    assert clerk.post(path, "submit") == ""
    [paper] = clerk.rows(outgoing)
    assert paper.title == "Biên bản phiên họp bất thường"
    assert paper.recipients[0] == "Các ủy viên Ban Pháp chế"
    assert "nhà khách" in clerk.read(path)
    clerk.web.open(path)
    assert f"{path}#differences" in clerk.web.page  # the note beside the signing steps
    assert f"{path}/word" not in clerk.web.page


def test_an_uploaded_notice_names_its_annulled_edition_and_goes_with_a_secret(clerk, office):
    number = clerk.council.held(STANDING)
    path = path_of(number, "conclusions")
    clerk.start()
    assert clerk.post(path, "note", "new", text="Đề nghị UBND xã Phú Trầm báo cáo lại") == ""
    assert "Every figure" in upload(clerk, path, {"báo cáo lại": "báo cáo bằng văn bản"})
    first = clerk.issue(path)
    assert "UBND xã Phú Trầm" in first.recipients
    with clerk.change() as tx:
        recall(tx, first, "Sai ngày")
    clerk.issue(path)
    words = clerk.read(path)
    assert "báo cáo bằng văn bản" in words
    assert f"thay thế Thông báo số {first.notation}" in words

    with clerk.change() as tx:  # no line of the record tells of this item
        mark_paper_item(tx, number, office.meeting(number), "2")
    assert clerk.rows(texts) == []
    assert clerk.web.browser.get(f"{path}/file").is_client_error
