"""Random edits in Word, beside edits on the page, never make a paper contradict its record.

The test finds a paper's days, bodies and counts by its own patterns, not by the product's.
`-k bill` runs one kind alone.
"""

import io
import random
import re

import docx
import pytest
from lxml import html

from tests.office.papers.paperwork import in_word
from tests.releases import steps
from tests.releases.lifecycle_helpers import KINDS, ON_LETTERS, exception_for, unread_scans
from tests.releases.papers_helpers import council_at
from tests.releases.writing.kinds import list_kinds
from tests.support.machine import needs

__all__ = ["unread_scans"]

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]

IN_WORD = [name for name in KINDS if not exception_for(name, "finish in Word")]
BODY_STYLES = ("Body Text", "Giua dong", "Kinh gui", "O bang")
# Each pattern, and what a clerk types over the part that it finds.
FACTS = (
    (r"(?<=\d\d/\d\d/)20\d\d\b", "2041"),
    (r"(?<= năm )20\d\d\b(?<=tháng \d\d năm \d{4})", "2041"),
    (r"(?<= năm )20\d\d\b(?<=tháng \d năm \d{4})", "2041"),
    (r"Sở (Y tế|Tài chính|Xây dựng|Nội vụ)|Thanh tra tỉnh", "Sở Hàng hải"),
    (r"\b\d+(?=/\d+ (?:thành viên|đại biểu))", "741"),
)
FALSE = "2041|Hàng hải|741/"
TASK = "Giao Sở Khí tượng rà soát lại toàn bộ."
FREE_TASKS = ("supervision/conclusion",)  # its tasks are made from the issued words
# These take any edit but one of a count, with a reason that stands beside it for the signer.
WITH_REASON = ("minutes", "resolution/plain", "resolution/normative", "resolution/closed")


def body_paragraphs(file):
    """Return the paragraphs above the signatures, also those in tables."""
    found = []
    for element in file.element.body.iter("{*}p"):
        paragraph = docx.text.paragraph.Paragraph(element, file)
        if paragraph.style.name in ("Noi nhan", "Chuc vu"):
            break
        found += [paragraph] * (paragraph.style.name in BODY_STYLES)
    return found


def edit_file(content, dice, marker):
    """Return a file with a harmless line, a task, and up to two facts changed."""
    file = docx.Document(io.BytesIO(content))
    paragraphs = body_paragraphs(file)
    runs = [run for one in paragraphs if not one.text.startswith("Căn cứ") for run in one.runs]
    places = [(run, *fact) for run in runs for fact in FACTS if re.search(fact[0], run.text)]
    for run, pattern, words in dice.sample(places, min(2, len(places))):
        run.text = re.sub(pattern, words, run.text, count=1)
    outside_tables = [one for one in paragraphs[:-1] or paragraphs if one.style.name != "O bang"]
    for words in (marker, TASK):
        dice.choice(outside_tables)._p.addnext(file.add_paragraph(words, "Body Text")._p)
    return in_word.saved(file)


def upload_page_of(visitor, page):
    """Return the page with the upload's form, and the address of the DOCX."""
    links = steps.links_of(visitor)
    if f"{page}/word" in links:
        return f"{page}/word", f"{page}/file"
    return page, next(link for link in links if "docx" in link)


def settle(visitor, page, markers):
    """Keep the harmless lines, and take the record's words for all else."""
    visitor.open(page)
    if questions := in_word.questions(visitor):
        [form] = html.fromstring(visitor.page).xpath("//form[@id='settle']")
        data = {name: value or "" for name, value in form.form_values()}
        for id, (words, _) in questions.items():
            is_harmless = any(marker in words for marker in markers)
            data |= {f"answer:{id}": "keep" if is_harmless else "record", f"reason:{id}": "Ghi chú"}
        sent = visitor.browser.post(form.action, data=data, headers={"origin": visitor.origin})
        assert sent.is_redirect, questions
        visitor.open(page)
        assert in_word.questions(visitor) == {}


@pytest.fixture(
    scope="module",
    params=["as typed", pytest.param("resaved", marks=[pytest.mark.long, needs("libreoffice")])],
)
def council(request, tmp_path_factory, bundled):
    """A council with a draft of each kind, and whether LibreOffice saves its clerk's files."""
    with council_at("draft", tmp_path_factory.mktemp("draft")) as office:
        yield office, {kind.name: kind for kind in list_kinds(office)}, request.param


@needs("pdftotext")
@pytest.mark.parametrize("name", IN_WORD)
def test_no_edit_is_lost_and_no_false_fact_is_issued(name, council, tmp_path):
    office, kinds, way = council
    kind, dice = kinds[name], random.Random(f"{name} {way}")
    on_page, in_file = "Xin lưu ý điều trên", "Mong sớm có hồi âm"
    id = steps.submit(office, kind)
    if name in ON_LETTERS:
        kind = kind._replace(page=steps.page_of_step(office, id))
    else:
        steps.take_back(office, id, kind.reader)
    visitor, page = steps.open_draft(office, kind)
    form_at, download = upload_page_of(visitor, page)
    content = edit_file(visitor.browser.get(download, follow_redirects=True).content, dice, in_file)
    if way == "resaved":
        [content] = in_word.resaved([content], tmp_path)
    steps.edit(office, kind, "text", on_page)

    visitor, page = steps.open_draft(office, kind)
    refused = ""
    if in_word.preview(visitor, page, content, form_at=form_at).is_success:
        cells = html.fromstring(visitor.page).xpath("//td[p[@class='note danger']]")
        refused = " ".join(cell.text_content() for cell in cells)
        offers_both = 'value="both"' in visitor.page
        taken = in_word.take(visitor, page, "both" if offers_both else "here")
        assert taken.is_redirect, visitor.refusal()
    settle(visitor, page, (on_page, in_file))
    if name in ON_LETTERS:
        steps.sign_in_ink(office, id)
        text = steps.printed_text(office, page)
    else:
        id = steps.submit(office, kind)
        text = steps.text_of(office, id)

    assert [marker for marker in (in_file, on_page) if marker not in text + refused] == []
    if name in WITH_REASON:
        assert "741/" not in text
    elif name not in ("supervision/conclusion", "supervision/report"):  # the clerk wrote them
        assert re.findall(f".{{0,90}}(?:{FALSE}).{{0,60}}", text) == []
    assert ("Khí tượng" in text + refused) == (name in (*FREE_TASKS, *WITH_REASON))
