"""The council's sample documents and real old ones, against what they are known to say."""

import io
import re
import subprocess

import docx
import pytest

from tests.office.sessions.documents.pipeline.mill import Mill, said
from tests.office.sessions.documents.pipeline.samples import share_found
from tests.office.sessions.session.reading.office_files import real
from tests.support.machine import needs

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(300),
    needs("bubblewrap", "libreoffice", "tesseract", "pdftotext"),
]
TYPED = (
    "01-to-trinh-hoc-phi",
    "02-du-thao-nghi-quyet-hoc-phi",
    "03-bao-cao-tham-tra-ban-van-hoa-xa-hoi",
    "04-bao-cao-kinh-te-xa-hoi-6-thang",
    "05-bao-cao-giai-quyet-kien-nghi-cu-tri",
    "06-bao-cao-giam-sat-mang-luoi-truong-lop",
    "07-chuong-trinh-ky-hop-thu-31",
)


@pytest.mark.parametrize("name", TYPED)
def test_a_pdf_has_the_words_that_another_reader_finds(mill: Mill, name):
    content = real(f"documents/{name}.pdf")
    truth = subprocess.check_output(["pdftotext", "-raw", "-", "-"], input=content).decode()
    made = mill.made(content)
    assert (made.state, made.remarks) == ("ready", [])
    assert mill.text(made.id).split() == truth.split()


@pytest.mark.parametrize("name", TYPED)
def test_a_docx_has_its_words_and_its_paragraphs(mill: Mill, name):
    content = real(f"documents/{name}.docx")
    document, made = docx.Document(io.BytesIO(content)), mill.made(content)
    assert (made.state, made.remarks) == ("ready", [])
    everything = " ".join(one.text for one in document.element.body.xpath(".//w:p"))
    assert share_found(everything, text := mill.text(made.id)) > 0.995
    typed = {" ".join(one.text.split()) for one in document.paragraphs if one.text.strip()}
    assert len(typed & set(text.splitlines())) / len(typed) > 0.8  # a page's end cuts some


def test_ocr_finds_97_of_100_words(mill: Mill):
    name = "documents/08-to-trinh-thu-hoi-dat-ban-quet"
    made = mill.made(real(f"{name}.pdf"))
    assert said(made) == ["scan"]
    assert share_found(real(f"{name}.truth.txt").decode(), mill.text(made.id)) >= 0.97


@pytest.mark.parametrize(
    "name", ["tcvn3-2003-02144qd.doc", "tcvn3-2004-A33.rtf", "vni-2006-Mau21_CKTC_NSH.xls"]
)
def test_an_old_file_has_every_word_of_its_transcript(mill: Mill, name):
    made = mill.made(real(f"legacy/{name}"))
    truth = real(f"legacy/{name.rpartition('.')[0]}.truth.txt").decode()
    truth = truth.replace("EMBED Excel.Sheet.8", "")  # the code of a field, which Word hides too
    # A transcript has a sheet's numbers without the dots that its page shows.
    texts = (re.sub(r"(?<=\d)\.(?=\d{3})", "", one).lower() for one in (truth, mill.text(made.id)))
    assert said(made) == ["old_font"]
    assert share_found(*texts) == 1
