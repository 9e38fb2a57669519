"""A cell that names several bodies gives a lead and its helpers."""

import pytest

from tests.office.casework.petitions.importing.files import BRIDGE, as_csv, cells, read

LEAD, HELPER = "Sở Văn hóa, Thể thao và Du lịch", "Văn phòng HĐND và UBND"


@pytest.mark.parametrize(
    ("cell", "questions"),
    [
        ("{0}; {1}", 0),
        ("{0} chủ trì, phối hợp với {1}", 0),
        ("{0} chủ trì, {1} phối hợp", 0),
        ("{0} (chủ trì), {1}", 0),
        ("{0} (phối hợp: {1})", 0),
        ("{0} phối hợp {1}", 0),
        ("{1} (phối hợp); {0} (chủ trì)", 0),
        ("- Chủ trì: {0}\n- Phối hợp: {1}", 0),
        ("Phối hợp: {1}. Chủ trì: {0}", 0),
        ("{0}, {1}", 1),
        ("{0} và {1}", 1),
        ("{0}\n{1}", 1),
    ],
)
def test_the_lead_is_read_or_asked(cell: str, questions: int) -> None:
    rows = (("Nội dung kiến nghị", "Cơ quan giải quyết"), (BRIDGE, cell.format(LEAD, HELPER)))
    draft = read(as_csv(rows))
    assert cells(draft, "body", "helping") == [(LEAD, HELPER)]
    assert len(draft.review.questions) == questions
