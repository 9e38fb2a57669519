"""The posts that an item's title names."""

import pytest

from hub.meeting.personnel.offices import parse_posts


@pytest.mark.parametrize(
    ("title", "posts"),
    [
        ("Bầu Chủ tịch HĐND xã", ["1 Chủ tịch HĐND xã"]),
        (
            "Tiến hành bầu các chức danh: Chủ tịch, 02 Phó Chủ tịch và Ủy viên UBND xã Hòa An.",
            [
                "1 Chủ tịch UBND xã Hòa An",
                "2 Phó Chủ tịch UBND xã Hòa An",
                "1 Ủy viên UBND xã Hòa An",
            ],
        ),
        (
            "Bầu bổ sung Ủy viên UBND tỉnh khóa XIX, nhiệm kỳ 2026 - 2031 (bỏ phiếu kín)",
            ["1 Ủy viên UBND tỉnh"],
        ),
        (
            "Bầu Trưởng Ban Văn hóa và Xã hội, Ban Pháp chế; thông qua nghị quyết",
            ["1 Trưởng Ban Văn hóa và Xã hội", "1 Trưởng Ban Pháp chế"],
        ),
        ("Miễn nhiệm Chủ tịch HĐND và bầu chủ tịch UBND", ["1 Chủ tịch UBND"]),
        ("Bầu Ban kiểm phiếu và bầu 25 Hội thẩm nhân dân", ["25 Hội thẩm nhân dân"]),
        ("Công tác nhân sự", []),
        ("Bầu các chức danh của HĐND", []),
    ],
)
def test_posts_and_seats(title, posts):
    assert [f"{post.seats} {post.name}" for post in parse_posts(title)] == posts


def test_only_the_councils_own_posts_need_a_delegate():
    posts = parse_posts("Bầu Chủ tịch HĐND, Chủ tịch UBND, Phó Chủ tịch UBND")
    assert [(post.proposer, post.delegates_only) for post in posts] == [
        ("Thường trực HĐND", True),
        ("Chủ tịch HĐND", False),
        ("Chủ tịch UBND", False),
    ]
