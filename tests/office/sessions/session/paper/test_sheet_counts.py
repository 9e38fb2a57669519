"""A rating on paper: counted by two who don't see each other's figures, and its record printed."""

import io

import pytest
from docx import Document

from hub.meeting.kinds import Form, VoteStage
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.personnel.ratings import RATED
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.secretariat import Secretariat, read_pdf
from tests.office.sessions.session.paper.sheet_counts_helpers import (
    COUNTS,
    FIGURES,
    MEMBERS,
    PAPER,
    chosen,
    current,
    declare,
    enters,
    rated,
)

pytestmark = pytest.mark.timeout(90)


@pytest.mark.slow
def test_two_count_alone_differences_are_shown_and_then_it_stands(office: Secretariat) -> None:
    office.opens(None, *rated())
    vote = current(office.meeting())
    path = f"{COUNTS}/{vote}/sheets"
    clerk = enters(office, "C1", path)
    assert "1 of 2 has entered" in clerk.text()
    second = office.visitor("S1")
    second.open(path)
    assert 'value="50"' not in second.page, "the other's figures are on the page"
    second.fill_in(path, **{**FIGURES, "confidence-1": "21", "low-1": "44"})
    second.open(path)
    assert "They differ in 2 places" in second.text()
    assert 'value="21" aria-invalid="true"' in second.page
    assert second.fill_in(f"{COUNTS}/{vote}/sheets", **FIGURES).status_code == 303
    second.open(path)
    assert second.fill_in(f"{path}/confirm").status_code == 303
    counted = office.meeting().votes[vote]
    assert counted.stage is VoteStage.CLOSED
    assert counted.sheet_tally is not None
    assert counted.sheet_tally.valid == 75


@pytest.mark.slow
def test_figures_that_can_not_be_are_refused_with_the_place_and_kept_in_the_form(
    office: Secretariat,
) -> None:
    clerk = office.opens(None, *rated()).visitor("C1")
    vote = current(office.meeting())
    path = f"{COUNTS}/{vote}/sheets"
    clerk.open(path)
    assert clerk.fill_in(path, **{**FIGURES, "low-1": "44"}).status_code == 400
    assert "Line 2 (Trần Thị Ngọc Bích 2)" in clerk.refusal()
    assert 'value="44"' in clerk.page
    assert clerk.fill_in(path, **{**FIGURES, "issued": "77"}).status_code == 400
    assert clerk.fill_in(path, **{**FIGURES, "issued": "-1"}).status_code == 400
    assert office.meeting().votes[vote].sheet_entries == {}


@pytest.mark.slow
def test_the_committee_is_recorded_at_the_page(office: Secretariat) -> None:
    clerk = office.opens(None, *chosen()).visitor("C1")
    clerk.open(COUNTS)
    answer = clerk.fill_in(f"{COUNTS}/committee", head="A20", member=["A21", "A22"])
    clerk.follow(answer)
    committee = office.meeting().committee
    assert committee is not None
    assert committee.members == MEMBERS


def words_of(content: bytes) -> str:
    """Return the words of a Word file, tables included, read by a library that is not ours."""
    file = Document(io.BytesIO(content))
    cells = [cell.text for table in file.tables for row in table.rows for cell in row.cells]
    return " ".join([*(line.text for line in file.paragraphs), *cells])


@pytest.mark.slow
def test_the_record_is_ready_to_sign_as_pdf_and_as_word_file(office: Secretariat) -> None:
    office.opens(None, *rated())
    vote = current(office.meeting())
    path = f"{COUNTS}/{vote}/sheets"
    enters(office, "C1", path)
    second = enters(office, "S1", path)
    second.fill_in(f"{path}/confirm")
    declare(office, DeclareResult(vote=vote))
    address = f"{PAPER}/minutes"
    pdf = read_pdf(second.browser.get(f"{address}/pdf?vote={vote}").content, "-layout")
    answer = second.browser.get(f"{address}/docx?vote={vote}")
    assert answer.headers["content-disposition"] == 'attachment; filename="minutes.docx"'
    for said in (" ".join(pdf.split()), " ".join(words_of(answer.content).split())):
        for told in (
            "Head of the counting committee: Nguyễn Văn A20",
            "Ballots issued: 80",
            "Invalid ballots: 3",
            "75 (96.15",
            "88.24",
            "Dismissal is submitted",
            "counted on the ballots returned: 78",
            "Chờ nghỉ hưu",
        ):
            assert told in said, told
    page = Document(io.BytesIO(answer.content)).sections[0]
    assert page.page_width is not None
    assert [round(page.page_width.mm), round(page.left_margin.mm)] == [210, 30]  # type: ignore[union-attr]


@pytest.mark.slow
def test_nothing_is_told_before_the_count_stands(office: Secretariat) -> None:
    office.opens(None, *rated())
    vote = current(office.meeting())
    enters(office, "C1", f"{COUNTS}/{vote}/sheets")
    said = read_pdf(office.visitor("S1").browser.get(f"{PAPER}/minutes/pdf?vote={vote}").content)
    assert "75 (96.15" not in said
    assert "Ballots issued: …" in " ".join(said.split())


@pytest.mark.slow
def test_the_open_count_stands_above_those_that_are_over(office: Secretariat) -> None:
    later = PrepareVote(title="Đang chờ số liệu", form=Form.HANDS)
    office.opens(
        None,
        *rated(),
        (CHAIR, lambda meeting: AnnulVote(vote=current(meeting), reason="In sai")),
        (CLERK, later),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
    )
    clerk = office.visitor("C1")
    clerk.open(COUNTS)
    assert clerk.text().index(later.title) < clerk.text().index(RATED)


@pytest.mark.slow
def test_the_page_opens_while_a_ballot_is_only_prepared(office: Secretariat) -> None:
    clerk = office.opens(None, *rated()[:-1]).visitor("C1")
    clerk.open(COUNTS)
    assert "Prepared, not open yet" in clerk.text()
