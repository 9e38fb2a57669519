"""The page and its files at a real hub, and the extracts on their way into the dossiers."""

import io
import re
from functools import partial

import openpyxl
import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.clock import localtime, machine_time
from hub.errors import UserError
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.files.content import read_stored_file, save_file
from office.papers.outgoing import operations
from office.papers.outgoing.series import EXTRACT, MINUTES, next_number
from office.papers.outgoing.submission import Submission, submit
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.access import select_versions
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.tables import paper_items, versions
from office.text.official.files import read_blocks
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.decisions.record.annexes.council import FORMULA, REASON, script, seated
from tests.office.decisions.record.resolutions.council import found, settled
from tests.office.papers.signing.signed import row_of, signed_and_issued
from tests.office.secretariat import ONE
from tests.office.sessions.documents.papers import papers_in
from tests.office.text.official.papers import pages_of
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = pytest.mark.slow

PAGE = f"{ONE}/annexes"
EXTRACTS = select(outgoing).filter_by(series=EXTRACT).order_by(outgoing.c.id)
BY = ActingUser(CLERK, "")


def mark_secret(office, item):
    engine = open_office(office.hub.data, "")
    with change(engine, BY, machine_time()) as tx:
        tx.insert(paper_items, session=1, item=item)
    engine.dispose()


def test_the_chair_reads_and_downloads_annexes_and_extracts_until_one_is_secret(office):
    chair = office.opens(seated(), *script()).visitor(CHAIR)
    chair.open(PAGE)
    assert 'id="votes"' in chair.page
    assert "<b>Against (1):</b> Nguyễn Văn A51." in chair.page
    links = {one.rpartition("/")[2]: one for one in re.findall(f'"({PAGE}/[^"]+)"', chair.page)}

    def get(pattern):
        return chair.browser.get(next(links[name] for name in links if re.match(pattern, name)))

    assert get("so-do").content.startswith(b"\x89PNG")
    table = get("diem-danh.csv").text
    assert (f"'{FORMULA}" in table, REASON in table) == (True, False)
    cells = openpyxl.load_workbook(io.BytesIO(get("diem-danh.xlsx").content)).active["B"]
    assert {cell.data_type for cell in cells if cell.value == FORMULA} == {"s"}
    assert "Nguyễn Văn A7 1" in pages_of(get("phat-bieu.pdf").content)[0]
    extract = " ".join(one.text for one in read_blocks(get("trich.*docx").content))
    assert "From the draft minutes" in extract
    assert "Nghị quyết học phí" in extract
    assert "18 present cast no vote" in extract
    assert "Thảo luận" not in extract
    for wrong in ("files/x.csv", "pictures/x.png", "extracts/x.pdf"):
        assert chair.browser.get(f"{PAGE}/{wrong}").status_code == 404

    mark_secret(office, "3")
    assert {get(name).status_code for name in ("trich.*pdf", "so-do", "bieu-quyet-theo")} == {404}


def issue(engine, settings, subject):
    pdf = save_file(engine, settings, io.BytesIO(b"%PDF-1.4"), machine_time())
    blank = dict.fromkeys(("title", "place", "link"), "")
    paper = Submission(subject=subject, series=MINUTES, pdf=pdf, signers=(), session=1, **blank)
    with change(engine, BY, machine_time()) as tx:
        made = submit(tx, paper, CLERK)
        operations.issue(
            tx, made, next_number(tx.connection, MINUTES, localtime(machine_time()).date()), pdf
        )


@pytest.fixture
def papers(office):
    with papers_in(office.hub.data) as made:
        yield made


def submitted(papers, clerk):
    settled(clerk, PAGE)
    assert clerk.fill_in(PAGE, recipients="Sở Tư pháp").status_code == 303
    settled(clerk, PAGE)
    assert 'name="extract"' not in clerk.page
    paper = found(papers, EXTRACTS)[-1].id
    assert clerk.follow(clerk.open(f"/office/signing/{paper}")) == f"{PAGE}?paper={paper}"
    assert f"/office/outgoing/{paper}/do/number" in clerk.page
    return paper


def filed(papers, clerk, count):
    """Take an extract through its signatures; return it in the dossier, and its words."""
    paper = signed_and_issued(papers.office, papers.settings, submitted(papers, clerk))
    issued = select_versions(versions.c.state == "issued").order_by(versions.c.id)
    wait_until(lambda: len(found(papers, issued)) == count, PATIENCE)
    version = found(papers, issued)[-1]
    assert (version.item, version.source) == ("3", paper.pdf)
    return version, " ".join(pages_of(read_stored_file(papers.settings, paper.pdf)))


@pytest.mark.timeout(240)
def test_a_true_extract_is_signed_numbered_and_returned_to_its_dossier(office, papers):
    clerk = office.opens(seated(), *script()).visitor(CLERK)
    issue_minutes = partial(issue, papers.office, papers.settings)
    settled(clerk, PAGE)
    assert clerk.fill_in(PAGE).status_code == 400
    issue_minutes("minutes:1")
    first, said = filed(papers, clerk, 1)
    assert first.document_number == "01/TrS-HĐND"
    assert "01/BB-HĐND" in said
    assert found(papers, EXTRACTS)[0].recipients[0] == "Sở Tư pháp"
    issue_minutes("minutes:1:correction:1")
    outdated = submitted(papers, clerk)
    issue_minutes("minutes:1:correction:2")
    assert row_of(papers.office, outdated).state == "returned"
    second, said = filed(papers, clerk, 2)
    assert second.document == first.document
    assert "03/BB-HĐND" in said
    assert "thay thế Trích sao số 01/TrS-HĐND" in " ".join(said.split())
    minutes = found(papers, select(outgoing).filter_by(subject="minutes:1"))[0]
    with pytest.raises(UserError, match="annul_extracts_first"), papers.change() as tx:
        operations.annul(tx, minutes.id, "Sai số")
    with papers.change() as tx:
        mark_paper_item(tx, 1, office.meeting(), "3")
    assert not any(one.pdf or "học phí" in one.title for one in found(papers, EXTRACTS))
