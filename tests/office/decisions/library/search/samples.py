"""Two invented acts, of which the later repeals an article of the earlier."""

from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.paragraphs import paragraphs_of
from office.decisions.library.review import confirm_acts

QUESTION = "Người trồng chè được hỗ trợ bao nhiêu tiền mua giống?"
_ACT = """HỘI ĐỒNG NHÂN DÂN TỈNH HƯƠNG GIANG

Số: {number}/{year}/NQ-HĐND

Hương Giang, ngày 10 tháng 7 năm {year}

NGHỊ QUYẾT

{title}

QUYẾT NGHỊ:

{articles}
"""
_AREAS = "\n\n".join(f"{number}. Vùng số {number} ở trung du." for number in range(1, 40))
TEA = _ACT.format(
    number=12,
    year=2020,
    title="Về chính sách phát triển cây công nghiệp",
    articles=f"""Điều 1. Phạm vi\n\n{_AREAS}

Điều 2. Mức chi

Người trồng chè được hỗ trợ tiền mua giống: 5 triệu đồng nếu diện tích < 2 ha.

Điều 3. Giao Ủy ban nhân dân tỉnh thực hiện.""",
)
REPEAL = _ACT.format(
    number=15,
    year=2021,
    title="Bãi bỏ một số quy định",
    articles="Điều 1. Bãi bỏ Điều 2 của Nghị quyết số 12/2020/NQ-HĐND.",
)


def add_checked(papers, text):
    with papers.change() as tx:
        key, _ = add_act(tx, read_act(paragraphs_of(text), "act.txt"), "act.txt", None)
        confirm_acts(tx, [int(key.removeprefix("n"))])
    return key
