"""What `test_files.py` shares with other tests."""

from tests.office.kit.register.stock import (
    IMPORT,
)

MESSY = """DANH SÁCH KHÁCH MỜI;;;;
STT;HỌ VÀ TÊN;Đơn vị;Điện thoại;Ngày dự
1;Lê Thị Hòa;Sở Y tế;912345678;8/12/2026
2;Trần Văn Bình;nt;;31/11/2026
3;LÊ THỊ HOÀ;Sở Y tế;;08.12.2026
4;Võ Thị Cúc;Sở Nội vụ;;
;Tổng số: 4;;;
""".encode()


def hand_in(visitor, content: bytes, name: str = "khach.csv") -> str:
    visitor.open(IMPORT)
    return visitor.follow(visitor.hand_in(IMPORT, name, content)).partition("?")[0]
