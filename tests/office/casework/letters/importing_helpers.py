"""What `test_importing.py` shares with other tests."""

from tests.office.casework.letters.counter import PATH
from tests.office.casework.letters.searching import Somebody

DENOUNCER = Somebody("Lý Thị Quyễnhoắc", "17 đường Ngoạchướm, xã An", "0917364528", "046173829105")
IMPORT = f"{PATH}/import"
UNCLEAR = Somebody("Tạ Thị Nghuệchoàm", "39 kiệt Suỵtloẵng, xã An", "0939586741", "046395041327")
ORDINARY = Somebody("Đỗ Văn Hoẵngkhuýp", "52 phố Luỵnhoắt, xã An", "0952718963", "046517263549")
WORDS = Somebody("Thu tiền Khoẵngxuýt", "Đã xác minh Truỵchoẻo", "0111222333", "0444555666")
HEADINGS = (
    *("STT", "Số đơn", "Ngày nhận đơn", "Họ tên, địa chỉ người gửi", "SĐT", "Phân loại đơn"),
    *("Tóm tắt nội dung đơn", "Tình trạng", "Cơ quan giải quyết", "Số, ngày phiếu chuyển"),
    *("Hạn trả lời", "Ngày trả lời", "Kết quả giải quyết", "CCCD"),
)
SENT = "Đã chuyển, chưa trả lời", "Sở Xây dựng", "45/PC-HĐND ngày 04/09/2026"
ANSWERED = "Đã trả lời", "Thanh tra tỉnh", "", "", "27/11/2026", WORDS.address


def letter_row(number: int, who: Somebody, kind: str, summary: str, *course: str) -> tuple:
    writer = f"{who.name}\nĐịa chỉ: {who.address}"
    head = number, f"{number}/ĐT", "01/09/2026", writer, who.phone, kind, summary
    return *head, *course, *[""] * (6 - len(course)), who.id_number


REGISTER = (
    ("SỔ THEO DÕI ĐƠN THƯ NĂM 2026",),
    HEADINGS,
    letter_row(
        1, ORDINARY, "KN", f"Ông {ORDINARY.name} khiếu nại giá bồi thường.", *SENT, "15/10/2026"
    ),
    letter_row(2, DENOUNCER, "Đơn tố cáo", WORDS.name, *ANSWERED),
    letter_row(3, UNCLEAR, "Khác", WORDS.name),
    letter_row(4, ORDINARY, "Kiến nghị", "Xin sửa đường.", "Lưu đơn"),
    letter_row(5, UNCLEAR, "Phản ánh", f"Tố cáo việc {WORDS.name}", *SENT, "15/12/2026"),
)
