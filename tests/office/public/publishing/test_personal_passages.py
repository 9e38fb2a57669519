"""A clerk is asked about a private person's data in a document, and not about an office's."""

import pytest

from office.public.publishing.personal_passages import passages_in
from office.text.privacy.detection import flagged_kinds

FILLER = "Hội đồng nhân dân đã xem xét các nội dung được trình tại kỳ họp này. " * 4


@pytest.mark.parametrize(
    ("words", "kind"),
    [
        ("Ông Lê Văn Bình nhiễm HIV từ năm 2019.", "health"),
        ("1\nNguyễn Thị Hoa\nThôn Đông\nung thư gan", "health"),
        ("Số định danh 001085012345", "number"),
        ("Liên hệ: 0912 345 678", "number"),
        ("Họ tên | Số CMND\n1 | 012345678", "number"),
        ("Bà Trần Thị Lan, điện thoại 0243 8256 789", "number"),
    ],
)
def test_a_private_persons_data_is_found(words, kind):
    [passage] = passages_in(f"{FILLER}\n{words}\n{FILLER}")
    assert kind in flagged_kinds([passage])


@pytest.mark.parametrize(
    "words",
    [
        "SỞ Y TẾ\nĐiện thoại: 0243 8256 789 - Fax: 0243 8256 790 - Email: soyte@gmail.com",
        "Năm qua có 120 người nhiễm HIV và 45 bệnh nhân ung thư. Điện thoại: 0243 8256 789",
        "Ông Nguyễn Văn Nam, Giám đốc Sở, trình bày báo cáo.",
        "Tổng chi 125000000000 cho 250000000 lượt",
        "Thời gian ký: 05.11.2026 09:12:40 +07:00",
    ],
)
def test_an_offices_phone_and_general_figures_are_not(words):
    assert passages_in(f"{FILLER}\n{words}\n{FILLER}") == []
