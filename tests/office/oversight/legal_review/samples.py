"""Invented acts of other bodies, and what a reviewer does with them."""

from sqlalchemy import select

from hub.auth.audit import ActingUser
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.review import confirm_acts, confirm_relations
from office.decisions.record.life.tables import links
from office.kit.changes import change
from office.oversight.legal_review.rules import PATH

COMMUNE, EXECUTIVE = "HỘI ĐỒNG NHÂN DÂN XÃ TÂN PHÚ", "ỦY BAN NHÂN DÂN TỈNH NGHỆ AN"
FEE = """Điều 1. Mỗi hộ nộp 200.000 đồng.
Điều 2. Báo cáo Ủy ban nhân dân huyện theo Điều 9 Nghị quyết này."""
UNLAWFUL = {
    "verdict": "unlawful",
    "passage": "Điều 1: <b>nộp 200.000 đồng",
    "grounds": "Không được giao đặt khoản thu.",
    "request": "Bãi bỏ Điều 1.",
}


def text_of(issuer=COMMUNE, serial=1, body=FEE, day=(20, 7, 2026)) -> str:
    kind, code = ("NGHỊ QUYẾT", "NQ-HĐND") if "HỘI ĐỒNG" in issuer else ("QUYẾT ĐỊNH", "QĐ-UBND")
    dateline = "Nghệ An, ngày {:02} tháng {} năm {}".format(*day)
    number = f"Số: {serial:02}/{day[2]}/{code}"
    return "\n".join((issuer, number, dateline, kind, f"Quy định khoản thu thứ {serial}", body))


def add(engine, *args, **more) -> str:
    """Import and confirm an act, and return its key."""
    with change(engine, ActingUser("C1", ""), 1) as tx:
        parsed = read_act(text_of(*args, **more).splitlines(), "act.txt")
        key, _ = add_act(tx, parsed, "act.txt", None)
        confirm_acts(tx, [int(key[1:])])
        own = select(links.c.id).filter_by(resolution=key)
        confirm_relations(tx, tx.connection.scalars(own).all())
    return key


def record(visitor, key: str, **typed):
    visitor.open(f"/office/library/{key}")
    return visitor.fill_in(f"{PATH}/acts/{key}", **UNLAWFUL | typed)
