"""A small council's list, and how a clerk imports it."""

from datetime import date

from lxml import html

from office.council.roster.queries import delegates_on

ROSTER = "/office/roster"
FIRST = """DANH SÁCH ĐẠI BIỂU HĐND TỈNH MẪU BÌNH KHÓA X, NHIỆM KỲ 2021-2026;;;;
STT;Họ và tên;Chức vụ;Tổ đại biểu;Đơn vị bầu cử
1;Tôn Thất Khiêm;Chủ tịch HĐND tỉnh;1;Mẫu An
2;Lương Bích Ngà;Trưởng Ban Pháp chế HĐND tỉnh;1;Mẫu An
3;Kiều Đình Toại;Đại biểu;1;Mẫu An
4;Kiều Đình Toại;Tổ trưởng;2;Mẫu Hòa
5;Khúc Thụy Miên;Thư ký kỳ họp;2;Mẫu Hòa
"""
# The first namesake has left, and so every later row has another number.
SECOND = """STT;Họ và tên;Chức vụ;Tổ đại biểu;Đơn vị bầu cử
1;Tôn Thất Khiêm;Chủ tịch HĐND tỉnh;1;Mẫu An
2;Lương Bích Ngà;Phó Chủ tịch HĐND tỉnh;1;Mẫu An
3;Kiều Đình Toại;Tổ trưởng;2;Mẫu Hòa
4;Khúc Thụy Miên;Thư ký kỳ họp;2;Mẫu Hòa
5;Đoàn Mỹ Duyên;Đại biểu;2;Mẫu Hòa
"""


def preview(clerk, content, day=""):
    clerk.open(f"{ROSTER}/import?day={day}")
    return clerk.follow(clerk.hand_in(f"{ROSTER}/import", "ds.csv", content.encode()))


def import_list(clerk, content, day=""):
    assert "done=" in clerk.follow(clerk.fill_in(preview(clerk, content, day)))


def submit(clerk, path, **fields):
    assert clerk.open(path).status_code == 200
    answer = clerk.fill_in(path, **fields)
    return clerk.follow(answer) if answer.status_code == 303 else ""


def panel(clerk, id):
    return " ".join(html.fromstring(clerk.page).get_element_by_id(id).text_content().split())


def serving(engine, day):
    with engine.connect() as connection:
        return delegates_on(connection, date.fromisoformat(day))
