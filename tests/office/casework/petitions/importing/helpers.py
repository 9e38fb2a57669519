"""What `test_parser.py` shares with other tests."""

from tests.office.casework.petitions.importing.files import (
    BRIDGE,
    DOCTOR,
)

PUMP = "Đề nghị sửa trạm bơm thôn 4."
HEADINGS = ("TT", "Nội dung ý kiến, kiến nghị", "Địa phương", "Đơn vị giải quyết")
SECTIONED = (
    HEADINGS,
    ("A. Kiến nghị thuộc thẩm quyền cấp tỉnh",),
    ("I", "LĨNH VỰC GIAO THÔNG", "", ""),
    (1, BRIDGE, "xã Ưu Lộc", "Sở Xây dựng"),
    (2, BRIDGE, "xã Khe Sến", "nt"),
    ("II. Y tế (01 kiến nghị)",),
    (3, DOCTOR, "xã Nam Hoà", "Sở Y tế"),
    ("B. Thẩm quyền cấp xã",),
    (4, PUMP, "xã Ưu Lộc", ""),
)
