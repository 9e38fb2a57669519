"""A programme and a list as text, and a clerk's presses in their preview."""

import re

from tests.hub.web.guests import forms_of
from tests.office.secretariat import Visitor

PROGRAMME = """Kỳ họp thứ 40, HĐND tỉnh Mẫu Bình khóa X;;;;
STT;Ngày;Buổi;Thời gian;Nội dung
1;09/7/2027;Sáng;7h30 - 7h40;Khai mạc
2;09/7/2027;Sáng;7h40 - 8h40;Báo cáo ngân sách
3;09/7/2027;Sáng;8h40 - 9h00;Bế mạc
"""
LIST = """DANH SÁCH ĐẠI BIỂU;;;;
STT;Họ và tên;Năm sinh;Chức vụ;Vị trí X
1;Tôn Thất Khiêm;1968;Chủ tịch HĐND tỉnh;B07
2;Lương Bích Ngà;1974;Đại biểu;B08
3;Kiều Đình Toại;1981;Đại biểu;B09
"""
UNSURE = LIST + ";Khúc Thụy Miên;;;\n"


class Preview:
    """The preview of texts that were handed in as files, all at once."""

    def __init__(self, clerk: Visitor, *texts: str) -> None:
        self.clerk = clerk
        clerk.open("/office/import")
        sent = clerk.browser.post(
            "/office/import",
            data=forms_of(clerk.page)["/office/import"],
            files=[("file", (f"tep{at}.csv", one.encode())) for at, one in enumerate(texts)],
            headers={"origin": clerk.origin},
        )
        self.path = clerk.follow(sent)

    def press(self, key: str | None = None, **fields: str) -> str:
        """Press a key, or the gold one; return where it leads, nothing if it is refused."""
        answer = self.clerk.fill_in(f"{self.path}/store", do=key, **fields)
        return self.clerk.follow(answer) if answer.status_code == 303 else ""

    def named(self, start: str) -> str:
        """Return the last field or key of the page that begins so."""
        return str(re.findall(f'"({start}[^"]*)"', self.clerk.page)[-1])
