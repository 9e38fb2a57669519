"""What `test_giving.py` shares with other tests."""

import re
from html import unescape

NEW, UNDO = "/office/tasks/new", "/office/tasks/new/undo?undo"
SAID = """I. KẾT LUẬN
Thống nhất với báo cáo của Sở Y tế.
1. Giao Sở Y tế chủ trì, phối hợp với Sở XD và các cơ quan liên quan rà soát 19 trạm <b> \
trong quý II năm 2098; báo cáo Ủy ban nhân dân tỉnh.
2. Đối với Uỷ ban nhân dân tỉnh:
a) Công khai danh sách trước ngày 30/9/2020.
3. Sửa mặt đường tỉnh lộ 9."""


def instruct(clerk, text=SAID):
    clerk.open(NEW)
    return clerk.follow(clerk.fill_in(NEW, title="Giao ban", day="1/9/2020", text=text))


def edit(clerk, address, words, **typed):
    """Open the line whose title begins with these words, and send its form."""
    clerk.open(address)
    link = unescape(re.search(rf'href="([^"]+)" title="Sửa">{words}', clerk.page)[1])
    clerk.open(link.partition("#")[0])
    return clerk.fill_in(link, **typed) if typed else link.partition("#")[0]
