"""Random programmes in the words of offices; beside each line stands which vote it takes."""

from random import Random

from msgspec.structs import replace

from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Room
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from tests.hub.meeting.sentences import plan

# Kind | title | how often it is decided as a whole. `#` stands for what tells blocks apart.
OPENINGS = (
    "opening|Chào cờ|0\nvote|Biểu quyết thông qua Chương trình kỳ họp|0\nopening|Khai mạc|0",
    "opening|Chào cờ|0\nopening|Khai mạc|0",
    "opening|Tuyên bố lý do; THÔNG QUA NỘI DUNG, CHƯƠNG TRÌNH KỲ HỌP|0",
    "opening|Chào cờ|0\nother|Thông qua chương trình làm việc.|0",
)
BLOCKS = (
    "report|Báo cáo về #|0",
    "submission|Tờ trình về #|0\nappraisal_report|Báo cáo thẩm tra về #|0",
    "draft_resolution|Dự thảo Nghị quyết về #|1",
    "draft_resolution|Dự thảo Nghị quyết về việc #|0\nvote|Thông qua Nghị quyết về #|1",
    "draft_resolution|Tóm tắt các tờ trình, dự thảo nghị quyết|0\nvote|Thông qua Nghị quyết #|1",
    "vote|Thông qua dự thảo Nghị quyết về Chương trình giám sát #|1",
    "vote|Thông qua Nghị quyết về thu #|1\nvote|Thông qua Nghị quyết về chi #|1",
    "draft_resolution|Dự thảo Nghị quyết về #|1\nvote|Biểu quyết thông qua các nghị quyết|0",
    "group_discussion|Thảo luận tại Tổ 1|0\ngroup_discussion|Thảo luận tại Tổ số 02|0",
    "group_discussion|Thảo luận tổ về ngân sách|0",
    "plenary_discussion|Thảo luận về #|0\nplenary_discussion|Chủ tọa kết luận|0",
    "questioning|Chất vấn về #|0",
    "personnel|Công tác nhân sự|1",
    "personnel|Lấy phiếu tín nhiệm đối với người do HĐND tỉnh bầu|1",
    "personnel|Miễn nhiệm và bầu bổ sung Ủy viên UBND tỉnh|1",
    "personnel|Thông qua danh sách bầu Trưởng ban|0\nvote|Bầu Ban kiểm phiếu|0\n"
    "personnel|Bầu Trưởng ban|0\npersonnel|Công bố kết quả bầu cử|0\n"
    "personnel|Thông qua Nghị quyết xác nhận kết quả bầu #|1",
)
ENDING = "vote|Thông qua Biên bản kỳ họp|1\nclosing|Bế mạc|0"


def random_plan(chance: Random) -> tuple[Plan, set[str]]:
    """Return a session, and the items that are decided as a whole in it."""
    blocks = [chance.choice(OPENINGS), *chance.choices(BLOCKS, k=7), ENDING]
    text = "\n".join(one.replace("#", f"đề án {place}") for place, one in enumerate(blocks))
    lines = {f"i{place}": line.split("|") for place, line in enumerate(text.split("\n"))}
    minutes, noon = chance.choice((0, 10, 10)), chance.randint(3, len(lines) - 2)
    items = tuple(
        Item(id=key, title=title, kind=ItemKind(kind), minutes=minutes, sitting="B1")
        for key, (kind, title, _) in lines.items()
    )
    items = (*items[:noon], *(replace(one, sitting="B2") for one in items[noon:]))
    return _council(items, chance), {key for key, line in lines.items() if line[2] == "1"}


def _council(items: tuple[Item, ...], chance: Random) -> Plan:
    asked = ("A15", "A75", "I1")
    groups = (Room(id=f"to{n}", name=f"Tổ thảo luận số {n}", kind="group") for n in (1, 2))
    return plan(
        items=items,
        rooms=(*plan().rooms, *(groups if chance.random() < 0.7 else ())),
        office_holders=tuple(
            OfficeHolder(person=one, office="Giám đốc", body="Sở") for one in asked
        ),
        issue_groups=tuple(
            IssueGroup(id=f"n{one.id}", title=one.title, respondents=asked, item=one.id)
            for one in items
            if one.kind is ItemKind.QUESTIONING
        ),
    )
