"""The text of a legal act. Its first line is the file's name. The reader refuses nothing."""

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.paragraphs import paragraphs_of
from tests.fuzz import mutations
from tests.office.decisions.library.act_import.samples import REPEAL, resolution
from tests.office.decisions.library.reading.acts_helpers import BODY, LETTERHEAD
from tests.office.decisions.library.reading.relations_helpers import A, B, C

MUTATIONS = mutations.TEXT
RULES = [
    REPEAL,
    f"Nghị quyết này thay thế {A} và bãi bỏ điểm a khoản 1, khoản 3 Điều 2 {B}, trừ Điều 5.",
    f"Sửa đổi {A} như sau:\n1. Sửa đổi Điều 2.\n“Điều 7. Hiệu lực\nBãi bỏ {B}.”",
    f"Bãi bỏ các nghị quyết (có Phụ lục kèm theo)./.\nPHỤ LỤC\n(Kèm theo {C})\n| 1 | {A} |",
    "Theo Luật Đất đai số 31/2024/QH15. Nghị quyết này được HĐND tỉnh Sơn La thông qua ngày"
    " 09 tháng 7 năm 2024, có hiệu lực sau 10 ngày kể từ ngày thông qua.",
]


def seeds() -> list[bytes]:
    texts = [LETTERHEAD + BODY, *(resolution(7, rule) for rule in RULES)]
    return [f"07-2024-nq-hdnd.md\n{text}".encode() for text in texts]


def parse(data: bytes) -> bool:
    name, _, text = data.decode(errors="ignore").partition("\n")
    read_act(paragraphs_of(text), name[:255])
    return True
