"""Finishes each kind of paper in Word, and leaves it as a draft, waiting or issued."""

from contextlib import suppress
from itertools import cycle

from tests.releases import steps
from tests.releases.writing import agenda, matters, signing
from tests.releases.writing.kinds import list_kinds
from tests.releases.writing.sessions import SECOND_HELD

TYPED, IN_WORD = "Đề nghị phúc đáp trước Tết", "Đề nghị phúc đáp sau Tết"
TABLE = (("Khoản chi", "Dự toán"), ("Chi đầu tư phát triển", "7.950"))
MINUTES = f"/office/sessions/{SECOND_HELD}/minutes"
# Other kinds take the three stages in turn.
STAGES = {
    "minutes": "draft",
    "resolution/plain": "waiting",
    "resolution/normative": "draft",
    "resolution/closed": "issued",
    "supervision/report": "draft",
}
WITH_TABLE = ("supervision/report", "resolution/normative", "resolution/plain")
# The drafts that are downloaded, by their files' names, and what a colleague types afterwards.
DOWNLOADED = {
    "minutes": "minutes",
    "report": "supervision/report",
    "resolution": "resolution/normative",
}
LATER = "Đề nghị gửi kèm số liệu"


def write_word_versions(office, folder):
    """Return what became of each kind, and save three downloaded files in `folder`."""
    matters.prepare(office)
    agenda.place_items(office)
    papers, turns = [], cycle(("draft", "waiting", "issued"))
    kinds = {kind.name: kind for kind in list_kinds(office)}
    del kinds["supervision/plan"]  # the demonstration has finished it in Word
    for kind in kinds.values():
        with suppress(steps.NotOfferedError):
            papers.append(_finish(office, kind, STAGES.get(kind.name) or next(turns)))
    for name, kind in DOWNLOADED.items():
        (folder / f"{name}.docx").write_bytes(steps.download_word(office, kinds[kind]))
        _edit_as_colleague(office, kinds[kind])
    return papers


def _finish(office, kind, stage):
    paper = None
    if kind.name.startswith("letter/"):  # these are edited while they wait for their number
        paper = steps.submit(office, kind)
        kind = kind._replace(page=steps.page_of_step(office, paper))
        stage = "issued" if stage == "issued" else "waiting"
    elif kind.name.startswith("escalation/"):  # submitting fills in their blanks
        steps.take_back(office, steps.submit(office, kind))
    steps.edit(office, kind, "text", TYPED)
    steps.finish_in_word(
        office, kind, TYPED, IN_WORD, _add_table if kind.name in WITH_TABLE else None
    )
    if stage != "draft":
        paper = paper or steps.submit(office, kind)
    if stage == "issued":
        signing.issue(office, paper)
    page = steps.open_draft(office, kind)[1] if stage == "draft" else kind.page
    entry = {"kind": kind.name, "stage": stage, "page": page, "reader": kind.reader}
    return entry | {"paper": paper, "number": paper and office.paper(paper).notation}


def _edit_as_colleague(office, kind):
    if kind.name == "supervision/report":  # once from Word, its text is edited only there
        steps.finish_in_word(office, kind, "quản lý còn chậm.", f"quản lý còn chậm. {LATER}.")
    else:
        steps.edit(office, kind, "text", LATER)


def _add_table(file):
    table = file.add_table(len(TABLE), len(TABLE[0]))
    for row, texts in zip(table.rows, TABLE, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    edited = next(paragraph for paragraph in file.paragraphs if IN_WORD in paragraph.text)
    edited._p.addprevious(table._tbl)
