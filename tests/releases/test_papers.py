"""Papers that a release left at any stage of signing open today."""

import re

import pytest

from nghitruong.__main__ import main
from office.papers.outgoing.operations import State
from office.papers.paperwork.drafts import paper_path
from tests.office.papers.paperwork.in_word import keep_words
from tests.releases.opening_helpers import (
    assert_rows_survive,
    assert_verifies_as_then,
    opened,
    unpack,
)
from tests.releases.papers_helpers import RELEASE, council_at, manifest, papers_at
from tests.releases.writing import signing

SHOWN = (
    "draft",
    "submitted",
    "partly_signed",
    "signed",
    "numbered",
    "issued",
    "taken_back",
    "annulled",
    "corrected",
)
WITHHELD = ("withheld", "withheld_unissued")
# A page says one of these.
STATE_WORDS = {
    State.ENTERED: ("Chờ cấp số",),
    State.SIGNING: ("Đang trình ký", "In bản PDF, lấy đủ chữ ký"),
    State.SIGNED: ("Đã ký, chờ",),
    State.NUMBERED: ("Đã cấp số, chờ bản quét",),
    State.ISSUED: ("Đã ban hành",),
    State.RETURNED: ("Cần sửa nơi nhận",),
    State.ANNULLED: ("Ghi sai số liệu",),
}
# These drafts are on their subject's page, which lacks the title that the register will have.
DRAFT_TITLES = {"bill": "Luật Đất đai (sửa đổi)", "voter-meeting": "Soạn và trình ký"}


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.parametrize("stage", [*SHOWN, *WITHHELD])
def test_every_row_survives_at_each_stage(stage, tmp_path, capsys):
    data = unpack(RELEASE, f"papers/{stage}", tmp_path)
    assert_rows_survive(data, manifest()["now"])
    if stage != "withheld_unissued":  # it did not verify then
        assert_verifies_as_then(data, capsys)


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.xfail(reason="no migration repairs the log entry that 0.3.0 left unredacted")
def test_a_council_that_withheld_an_unsigned_paper_verifies(tmp_path):
    data = unpack(RELEASE, "papers/withheld_unissued", tmp_path)
    with opened(data, manifest()["now"]):
        pass
    assert main(["verify", "--data", str(data)]) == 0


def is_shown(office, paper):
    page = office.read(paper["path"], paper["reader"])
    if paper["number"]:
        is_named = paper["number"] in page
    else:
        exception = paper["stage"] == "draft" and DRAFT_TITLES.get(paper["kind"])
        title = paper["title"]
        if paper["stage"] == "draft":  # a title no longer names a task's or a question's code
            title = re.split(r" (?:NV|CV)-\d+", title)[0]
        is_named = (exception or title[-30:]).casefold() in page.casefold()
    if paper["stage"] == "draft":
        return is_named and not any(words in page for words in STATE_WORDS[State.SIGNING])
    return is_named and any(words in page for words in STATE_WORDS[paper["state"]])


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(120)
@pytest.mark.parametrize("stage", SHOWN)
def test_each_papers_page_shows_it_at_its_stage(stage, tmp_path, bundled):
    with council_at(stage, tmp_path) as office:
        papers = papers_at(stage).values()
        assert [paper["kind"] for paper in papers if not is_shown(office, paper)] == []


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.parametrize(
    ("kind", "words"),
    [
        ("supervision/report", "Việc quản lý còn chậm."),
        ("escalation/hearing", "kỳ họp tới"),
        ("petitions/report", "Kết quả nêu trên được đánh giá"),
        ("petitions/transfer", "Trong đó có 02 kiến nghị"),
    ],
)
def test_a_paper_that_is_taken_back_keeps_what_people_wrote(kind, words, tmp_path, bundled):
    paper = papers_at("submitted")[kind]
    page = paper_path(paper["subject"])
    with council_at("submitted", tmp_path) as office:
        assert words in office.read(page)
        office.send(page, f"{page}/take-back")
        assert words in office.read(f"{page}/text")
        assert "Hồ sơ đã thay đổi" not in office.read(page)
        keep_words(office.clerk, page)  # a release may have worded a line otherwise
        office.send(page, f"{page}/submit")
        assert office.paper(signing.newest_paper(office)).subject == paper["subject"]
        assert office.paper(signing.newest_paper(office)).state == State.SIGNING


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.parametrize("stage", WITHHELD)
def test_a_withheld_paper_stays_withheld(stage, tmp_path, bundled):
    with council_at(stage, tmp_path) as office:

        def status(paper):
            return office.clerk.open(f"/office/signing/{paper['paper']}/pdf").status_code

        assert status(papers_at("submitted")["topics_call"]) == 200
        assert [kind for kind, paper in papers_at(stage).items() if status(paper) != 404] == []
