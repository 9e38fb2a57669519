"""What `test_layout.py` shares with other tests."""

from msgspec.structs import replace

from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.home import HOME, HOME_NAME
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Room
from tests.delegate_ui.sitting import (
    DISCUSSION,
    REMOTE,
    RESOLUTION,
    council,
)

TITLE = (
    "Thông qua dự thảo Nghị quyết quy định nguyên tắc, tiêu chí, định mức phân bổ vốn ngân sách "
    "trung ương và tỷ lệ vốn đối ứng của ngân sách địa phương thực hiện Chương trình mục tiêu "
    "quốc gia xây dựng nông thôn mới, giảm nghèo bền vững và phát triển kinh tế - xã hội vùng "
    "đồng bào dân tộc thiểu số và miền núi giai đoạn 2026 - 2030 trên địa bàn tỉnh Hương Giang "
    "(sửa đổi, bổ sung lần thứ hai, năm 2027)."
)
QUESTIONING = "32"


def plan() -> Plan:
    """Return a council with one delegate at home, whose items have the longest title."""
    made = council(secret_electronic=True)
    long = (DISCUSSION, QUESTIONING, RESOLUTION)
    items = (replace(one, title=TITLE) if one.id in long else one for one in made.items)
    return replace(
        made,
        items=tuple(
            replace(one, kind=ItemKind.QUESTIONING) if one.id == QUESTIONING else one
            for one in items
        ),
        rooms=(*made.rooms, Room(id=HOME, name=HOME_NAME, kind="remote", joins="hall")),
        people=tuple(replace(one, room=HOME) if one.id == REMOTE else one for one in made.people),
    )
