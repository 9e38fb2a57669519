"""Official texts lose a person's numbers and illness, and keep names and debates."""

import pytest

from office.text.privacy.private_details import mask_private

MASKED = {
    "Ông Lương Gia Bảo vắng vì đang điều trị ung thư tụy, CCCD 040170099887": (
        "Ông Lương Gia Bảo […], […]"
    ),
    "Đại biểu Lương Gia Bảo đi cấp cứu vì đột quỵ nên bấm nhầm": "Đại biểu Lương Gia Bảo […]",
    "Ông Lê Văn An cho biết: tôi bị suy tim.": "Ông Lê Văn An cho biết: […].",
    "Đại biểu Bảo bị tai biến.": "Đại biểu Bảo […].",
    "Bà Lê Thị Hoa, Giám đốc Trung tâm Y tế, xin nghỉ để hóa trị.": (
        "Bà Lê Thị Hoa, Giám đốc Trung tâm Y tế, […]."
    ),
    "Do bị đột quỵ, ông Lương Gia Bảo không dự họp.": "[…], ông Lương Gia Bảo không dự họp.",
    "Ông Lương Gia Bảo vắng. Lý do: suy thận.": "Ông Lương Gia Bảo vắng. Lý do: […].",
    "Vắng: Lương Gia Bảo (ung thư tụy); Lê Thị Hoa.": "Vắng: Lương Gia Bảo ([…]); Lê Thị Hoa.",
    "Đại biểu Lê Văn An nêu việc bà Trần Thị Lan nhiễm HIV, số 0912 345 678.": (
        "Đại biểu Lê Văn An nêu việc bà Trần Thị Lan […], số […]."
    ),
}
WHOLE = [
    "Đại biểu Lê Văn An đề nghị tăng hỗ trợ cho bệnh nhân ung thư, người chạy thận và hộ nghèo.",
    "Bà Lê Thị Hoa chất vấn về việc thiếu thuốc điều trị tiểu đường. Nhiều người bị đột quỵ.",
    "Ông Lê Văn An, Giám đốc Bệnh viện Tâm thần tỉnh, phát biểu lúc 8 giờ 05, trong 7 phút.",
    "Ông Lê Văn An, Chủ tịch Hội Nạn nhân chất độc da cam, trình bày báo cáo.",
    "Đại biểu Lê Văn An: ung thư đang gia tăng ở các xã ven sông.",
    "Theo ông Lê Văn An, số ca mắc sốt xuất huyết đã giảm; ngân sách chi 125.000.000.000 đồng.",
    "Ông Lê Văn An cho biết bà con bị sốt xuất huyết phải đi xa. Tôi đề nghị xây khoa xạ trị.",
    "Ông Lê Văn An phát biểu: ưu tiên nếu bản thân, gia đình thuộc diện hộ nghèo.",
    "Mã nhật ký: a1234567 09123456 78abcdef 0badf00d 12345678 9abcdef0 c7654321 00ff00ff.",
]


@pytest.mark.parametrize("words", MASKED)
def test_a_named_persons_details_are_masked(words):
    assert mask_private(words) == MASKED[words]


@pytest.mark.parametrize("words", WHOLE)
def test_ordinary_minutes_stay_whole(words):
    assert mask_private(words) == words
