"""Papers that are worded otherwise today stay as 0.4.0 left them."""

import json

import pytest
from sqlalchemy import select

from office.papers.paperwork.tables import texts
from tests.releases import steps
from tests.releases.everyday_helpers import RELEASE, kept
from tests.releases.opening_helpers import unpack
from tests.releases.serving import served
from tests.support.machine import needs

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]

OUTDATED = "Hồ sơ đã thay đổi"


@pytest.fixture(scope="module")
def council(tmp_path_factory, bundled):
    manifest = json.loads(kept("manifest.json"))
    data = unpack(RELEASE, "everyday/data", tmp_path_factory.mktemp("everyday"))
    with served(data, manifest["now"]) as office:
        yield office, {paper["kind"]: paper for paper in manifest["papers"]}


@pytest.mark.parametrize("kind", ["supervision_report/month", "supervision/notice", "convening"])
def test_a_waiting_paper_is_outdated_by_other_facts_but_not_by_its_wording(kind, council):
    office, papers = council
    page, row = papers[kind]["page"], office.paper(papers[kind]["paper"])
    assert OUTDATED not in office.read(page)
    own = texts.c.subject == row.subject
    with office.change() as tx:
        facts = tx.connection.scalar(select(texts.c.submitted_facts).where(own))
        other = f"{facts}\nMột việc khác."
        tx.connection.execute(texts.update().where(own).values(submitted_facts=other))
    assert OUTDATED in office.read(page)


def test_a_committees_waiting_notice_is_numbered_in_the_councils_series(council):
    office, papers = council
    steps.sign_in_ink(office, id := papers["supervision/notice"]["paper"])
    assert office.paper(id).notation.endswith("/TB-HĐND")


@needs("pdftotext")
def test_a_transfer_slip_is_printed_as_it_was_entered(council):
    office, papers = council
    words = steps.printed_text(office, papers["letter/transfer"]["page"])
    assert "Chuyển đơn số" in words
    assert "Người gửi đơn" not in words
    assert "Người viết đơn số" in words
