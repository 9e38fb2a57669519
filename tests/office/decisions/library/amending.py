"""Invented acts whose provisions about force are changed by later ones."""

from datetime import date

from sqlalchemy import select

from office.decisions.library import review
from office.decisions.library.acts import load_acts
from office.decisions.record.life.tables import links
from tests.office.decisions.library.search.samples import add_checked

BASE = "91/2018/NQ-HĐND"
ENDS_2021 = "Nghị quyết này có hiệu lực đến hết ngày 31/12/2021."
ENDS_2030 = "Nghị quyết này có hiệu lực đến hết ngày 31/12/2030."


def act_text(number, body, starts=""):
    year = number.split("/")[1]
    return f"""HỘI ĐỒNG NHÂN DÂN TỈNH HƯƠNG GIANG
Số: {number}
Hương Giang, ngày 10 tháng 7 năm {year}
NGHỊ QUYẾT
Về hỗ trợ mua bồn chứa nước
QUYẾT NGHỊ:
{body}
Nghị quyết này đã được Hội đồng nhân dân tỉnh Hương Giang thông qua ngày 10 tháng 7 năm {year}\
 và có hiệu lực từ ngày {starts or f"20/7/{year}"}./.
"""


def base(closing=ENDS_2021):
    articles = "Điều 1. Phạm vi\nÁp dụng trong toàn tỉnh.\nĐiều 2. Mức hỗ trợ\nMỗi hộ 300.000 đồng."
    return act_text(BASE, f"{articles}\nĐiều 3. Hiệu lực thi hành\n{closing}")


def later(order, number="391/2021/NQ-HĐND"):
    return act_text(number, f"Điều 1. {order}\nĐiều 2. Giao Ủy ban nhân dân tỉnh thực hiện.")


def rewording(words, article=3, verb="Sửa đổi"):
    heading = f"Điều {article}. Hiệu lực thi hành"
    return f"{verb} Điều {article} Nghị quyết số {BASE} như sau:\n“{heading}\n{words}”"


EXTENSION = later(rewording(ENDS_2030))


def add_confirmed(shop, *texts):
    """Import acts, confirm them with all relations, and return their keys."""
    keys = [add_checked(shop, text) for text in texts]
    with shop.change() as tx:
        review.confirm_relations(tx, tx.connection.scalars(select(links.c.id)).all())
    return keys


def load(shop, key, day="2027-01-04"):
    with shop.house.office.connect() as connection:
        return load_acts(connection, [key], date.fromisoformat(day))[key]
