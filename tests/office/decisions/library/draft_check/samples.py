"""Invented resolutions for a draft to cite."""

from sqlalchemy import select

from hub.auth.audit import ActingUser
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.review import confirm_acts, confirm_relations
from office.decisions.record.life.tables import entered, links
from office.kit.changes import change

AID = "Nghị quyết số 01/2020/NQ-HĐND"
AID_TEXT = """Điều 1. Đối tượng
Học sinh của tỉnh, học tại trường của tỉnh.
Điều 2. Mức hỗ trợ
1. Tiền ăn: 500.000 đồng.
2. Tiền đi lại:
a) Dưới 10 km: 100.000 đồng;
b) Từ 10 km: 200.000 đồng."""


def add(office, serial, text, *, title="Hỗ trợ học sinh bán trú", checked=True, confirmed=True):
    """Import this council's resolution `serial`/2020, which takes effect in that month."""
    paragraphs = [
        "HỘI ĐỒNG NHÂN DÂN TỈNH NGHỆ AN",
        f"Số: {serial:02}/2020/NQ-HĐND",
        f"Nghệ An, ngày 01 tháng {serial} năm 2020",
        "NGHỊ QUYẾT",
        title,
        "QUYẾT NGHỊ:",
        *text.splitlines(),
    ]
    with change(office, ActingUser("C1", ""), 1) as tx:
        key, _ = add_act(tx, read_act(paragraphs, "act.txt"), "act.txt", None)
        tx.update(entered, int(key[1:]), issuer="")
        if checked:
            confirm_acts(tx, [int(key[1:])])
        if confirmed:
            own = select(links.c.id).filter_by(resolution=key)
            confirm_relations(tx, tx.connection.scalars(own).all())
    return key
