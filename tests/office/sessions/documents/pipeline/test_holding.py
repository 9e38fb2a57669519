"""A doubtful secrecy mark holds a file for its uploader; a sure one erases it."""

import pytest

from office.kit.database.verify import needed_files
from office.sessions.documents.pipeline import erase
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.rendering.layout import Box
from office.sessions.documents.rendering.stamps import has_stamp, is_doubtful
from tests.office.sessions.documents.pipeline.mill import said
from tests.office.sessions.documents.pipeline.samples import GOODS, pdf_with_lines


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (GOODS, True),
        (("MẬT", "Sữa ong chúa"), True),
        ((*["Một dòng khá dài của bản báo cáo này"] * 12, "MẬT"), True),
        (("Số: 12/BC-UBND", "MẬT", "BÁO CÁO"), False),
        (("MẬT",), False),
        (("CHÈ", "TỐI MẬT", "GẠO"), False),
        ((*GOODS, "Độ mật: Mật"), False),
    ],
)
def test_only_a_bare_word_in_the_text_is_doubtful(lines, expected):
    boxes = [[Box(words, 0, 20 * row, 50, 20 * row + 12)] for row, words in enumerate(lines)]
    assert (has_stamp(boxes), is_doubtful(boxes)) == (True, expected)


@pytest.mark.slow
def test_a_held_file_is_in_no_page_search_or_backup_and_can_be_erased(mill):
    held = mill.made(pdf_with_lines(["Danh mục zzhang"], GOODS))
    assert (held.state, said(held), held.source, held.pdf) == ("failed", ["held"], None, None)
    assert (mill.pages(held.id), mill.traces("zzhang")) == ([], [])
    with mill.office.connect() as connection:
        assert not needed_files(connection)
    assert mill.again(held.id) == held  # only the uploader's answer goes on
    [work] = mill.rows(unfinished)
    assert mill.file(work.held_file)
    erase(mill.office, mill.settings, held.id)
    with pytest.raises(FileNotFoundError):
        mill.file(work.held_file)
    assert mill.made(pdf_with_lines(GOODS, ["TỐI MẬT"])).state == "erased"
