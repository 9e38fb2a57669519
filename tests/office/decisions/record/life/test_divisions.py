"""A repealed chapter or section ends its own articles, and no others."""

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.sections import split_sections
from office.sessions.documents.compare.clauses import Place
from tests.office.oversight.supervision.life.library_helpers import OLD, add, confirm, library, load

__all__ = ["library"]

TEXT = (
    "Chương I|Điều 1. A|Chương II|Mục 1|Điều 2. B|Mục 2|Điều 3. C|Chương III|Mục 1|Điều 4. D"
    "|Chương IV|Điều 5. E"
)
LETTERS = {"in_force": ".", "annulled": "x", "suspended": "s", "partly_expired": "p"}
ACT = f"Nghị quyết số {OLD}"


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (f"Bãi bỏ Chương II của {ACT}.", ".xx.."),
        (f"Bãi bỏ Chương 1 và Chương IV {ACT}.", "x...x"),
        (f"Bãi bỏ từ Chương I đến Chương III {ACT}.", "xxxx."),
        (f"Bãi bỏ Điều 1 và Chương III {ACT}.", "x..x."),
        (f"Ngưng hiệu lực Mục 2 {ACT}.", "..s.."),
        (f"Sửa đổi {ACT} như sau:\n1. Bãi bỏ Mục 1 Chương II.", ".x..."),
        (f"Bãi bỏ Mục 1 {ACT}.", "ppppp"),  # two chapters have one
        (f"Bãi bỏ Chương II và Chương IX {ACT}.", "ppppp"),
        (f"Bãi bỏ mức thu tại Chương II {ACT}.", "ppppp"),
    ],
)
def test_the_articles_of_a_division(library, words, expected):
    key = add(library, OLD, sections=split_sections(TEXT.split("|")))
    made = read_act(f"NGHỊ QUYẾT\nVề phí\nĐiều 1. {words}".splitlines(), "a.md").relations
    add(library, "09/2022/NQ-HĐND", *(it for it in made if it.kind != "amends"))
    confirm(library)

    act = load(library, key)
    assert "".join(LETTERS[act.force(Place(it), 0).status] for it in "12345") == expected
    assert act.status.startswith("partly_")
