"""What `test_government.py` shares with other tests."""

import pytest
from pyhanko.pdf_utils import generic

from hub.settings import Settings
from office.papers.signing.verification import check_pdf
from tests.office.papers.signing.government import (
    certificate,
)


def listing(folder, *names):
    for name in names:
        (folder / name).write_bytes(certificate(name).dump())
    return Settings(signing_roots_at=str(folder))


@pytest.fixture(scope="module")
def findings(tmp_path_factory):
    settings = listing(tmp_path_factory.mktemp("roots"), "root", "issuer")

    def check(pdf):
        report = check_pdf(pdf, settings)
        return [report.verdict, *(one.since for one in report.signatures)]

    return check


def first_page(pdf):
    return pdf.root["/Pages"]["/Kids"][0]


def replace_text(update):
    contents = first_page(update).raw_get("/Contents")
    update.objects[0, contents.idnum] = generic.StreamObject(stream_data=b"BT (80 percent) Tj ET")
