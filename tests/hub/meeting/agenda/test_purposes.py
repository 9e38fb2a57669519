"""What an item decides is read from the words that offices use."""

import pytest

from hub.meeting.agenda.purposes import Purpose, is_procedural, purposes_of
from hub.meeting.kinds import ItemKind
from hub.meeting.state.meeting import Item

WORDED = """
PROGRAMME vote Biểu quyết thông qua Chương trình kỳ họp thứ 12
PROGRAMME other Thông qua dự kiến chương trình làm việc của kỳ họp
PROGRAMME opening Khai mạc, thong qua chuong trinh
PROGRAMME opening Thông qua chương trình; giới thiệu Thư ký kỳ họp
DRAFT vote Thông qua Chương trình giám sát năm 2027
DRAFT vote Thông qua Nghị quyết về chương trình kỳ họp năm 2027
MINUTES other Thư ký thông qua dự thảo Biên bản kỳ họp
BOARD personnel Bầu Ban kiểm phiếu
BOARD vote Thông qua danh sách Tổ kiểm phiếu
BOARD vote Thành lập Ban kiểm phiếu bầu cử
ELECTION personnel Bầu Ban kiểm phiếu, bầu Chủ tịch UBND tỉnh
ELECTION vote Bầu Hội thẩm nhân dân
ELECTION personnel Thông qua danh sách bầu Phó Chủ tịch
ELECTION personnel Bầu Trưởng ban và thông qua nghị quyết xác nhận
PERSONS personnel Miễn nhiệm chức vụ do HĐND tỉnh bầu
PERSONS personnel Lấy phiếu tín nhiệm theo Nghị quyết số 96/2023/QH15
DRAFT personnel Thông qua danh sách lấy phiếu tín nhiệm
DRAFT personnel Thông qua Nghị quyết xác nhận kết quả bầu cử
DRAFT vote Thông qua thể lệ bầu cử
NONE personnel Tờ trình giới thiệu nhân sự bầu Phó Chủ tịch
NONE personnel Ban kiểm phiếu công bố kết quả bầu cử
DRAFT other Thông qua dự thảo Nghị quyết về học phí
PERSONS other Miễn nhiệm Ủy viên UBND tỉnh
NONE other Tặng hoa người được bầu
NONE report Báo cáo kết quả thực hiện các nghị quyết
"""


@pytest.mark.parametrize("line", WORDED.strip().split("\n"))
def test_the_purpose_of(line: str) -> None:
    purpose, kind, title = line.split(" ", 2)
    purposes, _ = purposes_of([Item(id="1", title=title, kind=ItemKind(kind))])
    assert purposes.get("1") is Purpose.__members__.get(purpose)


@pytest.mark.parametrize(
    ("title", "procedural"),
    [
        ("Kéo dài phiên họp đến 12 giờ", True),
        ("Bổ sung một nội dung vào chương trình kỳ họp", True),
        ("Kéo dài thời gian giải ngân vốn đầu tư công", False),
        ("Nghị quyết về chế độ giải lao", False),
    ],
)
def test_a_question_of_procedure_is_known_by_its_words(title: str, procedural: bool) -> None:
    assert is_procedural(title, Item(id="1", title="Dự thảo về học phí")) is procedural
