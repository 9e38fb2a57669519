"""Reads how far some work has come, from a cell or a heading.

A text is a series of phrases: stages ("đã trả lời"), at most one limit ("một phần") and details
that change nothing ("ngày 5/10/2026"). It is understood only if no word is left over. Each import
has its own statuses for the stages; see `office.kit.imports.statuses`.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import date
from enum import Enum, auto
from functools import lru_cache
from typing import NamedTuple

from office.kit.tabular.cells import as_date
from office.kit.tabular.phrases import CellText, compile_phrase


class Stage(Enum):
    """How far some work has come, in the words that offices use for any kind of matter."""

    NEW = auto()
    WAITING = auto()  # for the office to take it up
    CLASSIFIED = auto()
    SENT = auto()
    UNANSWERED = auto()
    ANSWERED = auto()
    UNTOLD = auto()  # the citizen is still to be told
    TOLD = auto()
    NOTED = auto()
    PLANNED = auto()
    EXPLAINED = auto()
    NOT_STARTED = auto()
    STUDYING = auto()
    UNDER_WAY = auto()
    UNFINISHED = auto()
    PARTLY_DONE = auto()
    UNSATISFACTORY = auto()
    TIMED = auto()  # late or not yet due, which says nothing else
    HANDLED = auto()
    RESOLVED = auto()
    FINISHED = auto()
    DECLINED = auto()
    WITHDRAWN = auto()
    REJECTED = auto()
    FILED = auto()


class _Detail(Enum):
    LIMIT = auto()
    DAY = auto()
    PERIOD = auto()
    BODY = auto()
    PLACE = auto()
    DOCUMENT = auto()
    CAUSE = auto()
    OTHER = auto()


DONE = frozenset({Stage.HANDLED, Stage.RESOLVED, Stage.FINISHED})
WORK_LEFT = frozenset(
    {
        *(Stage.PLANNED, Stage.NOT_STARTED, Stage.STUDYING, Stage.UNDER_WAY),
        *(Stage.UNFINISHED, Stage.PARTLY_DONE, Stage.UNSATISFACTORY),
    }
)
_GIVEN_UP = frozenset({Stage.DECLINED, Stage.WITHDRAWN, Stage.REJECTED})
_AWAITED = frozenset({Stage.WAITING, Stage.UNANSWERED})
_CONTRADICTIONS = (
    (DONE | _GIVEN_UP | {Stage.FILED}, WORK_LEFT | _AWAITED),
    (DONE, _GIVEN_UP),
    ({Stage.FINISHED, Stage.FILED}, {Stage.UNTOLD}),
    ({Stage.ANSWERED, Stage.TOLD}, _AWAITED),
    ({Stage.NOT_STARTED}, {Stage.STUDYING, Stage.UNDER_WAY, Stage.PARTLY_DONE}),
)

_WORK = "(giải quyết|gq|xử lý|thực hiện|khắc phục|sửa chữa|thi công|triển khai|làm)"
_STUDY = "(xem xét|nghiên cứu|xử lý|phân loại)"
_END = "(hoàn thành|hoàn tất|xong|kết thúc)"
_FULLY = "(xong|dứt điểm|triệt để|hoàn toàn|toàn bộ|hết)"
_REPLY = "(văn bản )?(trả lời|kết quả( giải quyết)?|phản hồi)"
_CITIZEN = "(kết quả )?(cho |đến |tới )?(công dân|người (gửi|viết|khiếu nại|tố cáo)|đương sự)"
_COUNTED = "(xã|phường|thôn|tuyến|hộ|công trình|dự án|hạng mục|nội dung|đơn vị|chỉ tiêu|việc)"
_LIMIT = (
    "(một|1|từng) phần|phần lớn|một nửa|(về )?cơ bản|bước đầu|tạm thời|partly|partially"
    rf"|(được |đạt )?(khoảng )?([1-9]\d?([.,]\d+)?|0[.,]\d+) ?%|(được )?\d+/\d+ {_COUNTED}"
)
_STAGES = {
    Stage.NEW: "mới( (tiếp )?nhận| giao)?|(đã )?tiếp nhận|đã nhận|(chờ|chưa) (tiếp nhận|duyệt)"
    "|new|submitted|received",
    Stage.WAITING: "(đang )?(chờ|chưa) (được )?(xử lý|phân loại|phân công)|chưa (được )?chuyển"
    "|pending",
    Stage.CLASSIFIED: "đã phân loại|chờ chuyển|classified",
    Stage.SENT: "(đã )?(chuyển( xử lý)?|gửi)|đã (giao|phân công|thụ lý)|sent|assigned|acknowledged",
    Stage.UNANSWERED: f"(đang )?(chờ|đợi|chưa)( có| được| nhận được)?( cơ quan)? {_REPLY}"
    "|(đã |đang )?(đôn đốc|theo dõi)",
    Stage.ANSWERED: f"(đã (có |được |nhận (được )?)?|có ){_REPLY}|(chờ|đã) đánh giá|đã công khai"
    "|answered",
    Stage.UNTOLD: f"(chưa|chờ) (thông báo|báo|trả lời) {_CITIZEN}",
    Stage.TOLD: f"đã (thông báo|báo|trả lời) {_CITIZEN}",
    Stage.NOTED: "(đã )?(tiếp thu|ghi nhận)",
    Stage.PLANNED: f"(sẽ|dự kiến) (được |xem xét,? )?({_WORK}|{_END})"
    "|(đã )?có (lộ trình|kế hoạch)( giải quyết)?",
    Stage.EXPLAINED: "(đã (được )?)?(giải trình|(cung cấp )?thông tin)( (với|cho) cử tri)?"
    "|explained",
    Stage.NOT_STARTED: f"chưa (được |thể )?(xem xét,? )?({_WORK}|bắt đầu)|không thể {_WORK}"
    "|chờ (giải quyết|thực hiện|triển khai)|0+([.,]0+)? ?%|not (started|resolved)",
    Stage.STUDYING: f"đang (được |tiếp tục )?{_STUDY}",
    Stage.UNDER_WAY: f"((đã và )?đang|tiếp tục) (được |tiếp tục |chỉ đạo |phối hợp |{_STUDY},? )*"
    f"({_WORK}|rà soát|kiểm tra|xác minh|khảo sát|thụ lý)( thực hiện)?|(đang )?mở"
    "|in[ _]progress|being (handled|resolved)|ongoing|open|reopened",
    Stage.UNFINISHED: f"chưa (được )?({_END}|({_WORK} (được )?)?{_FULLY})|not done"
    "|không (hoàn thành|hoàn tất)",
    Stage.PARTLY_DONE: f"(gần|sắp) {_END}|dở dang",
    Stage.UNSATISFACTORY: "(chưa|không) (đạt|đáp ứng)( yêu cầu)?|(yêu cầu )?làm lại|trả lại"
    "|returned",
    Stage.TIMED: "(đã |còn |sắp |chưa )?(quá|trễ|trong|còn|đến) hạn|chậm( tiến độ)?|overdue",
    Stage.HANDLED: "đã (được )?(xử lý|khắc phục|thực hiện)"
    f"|(đã |mới )?({_WORK}|(?<=mới ){_END})(?= ({_LIMIT}))",
    Stage.RESOLVED: f"đã (được )?(xem xét,? )?(giải quyết|gq)( {_FULLY})*"
    f"|(đã (được )?)?{_WORK}( (xong|dứt điểm))+|resolved|fixed",
    Stage.FINISHED: f"(đã (được |thực hiện )?)?{_END}( {_FULLY})*|(đạt )?100([.,]0+)? ?%"
    "|(đã )?đóng|done|completed?|closed",
    Stage.DECLINED: "(không|(đã )?(dừng|thôi)) (thực hiện|xử lý|giải quyết|làm)"
    "|declined|wontfix|won.t fix|will not fix",
    Stage.WITHDRAWN: "(đã )?(thu hồi|hủy( bỏ)?|rút( đơn)?)|cancell?ed",
    Stage.REJECTED: "(đã |bị )?từ chối|không (thuộc (thẩm quyền|phạm vi)|tiếp nhận|hợp lệ)"
    "|ngoài phạm vi|trùng( lặp)?|spam|tin rác|rejected|invalid|duplicate|out of scope",
    Stage.FILED: f"(đã )?((xếp )?lưu( đơn| hồ sơ)?|hướng dẫn( {_CITIZEN})?|trả (lại )?đơn)",
}
_SECTORS = (
    "xây dựng|y tế|tài chính|nội vụ|tư pháp|công thương|giáo dục|đào tạo|nông nghiệp|môi trường"
    "|tài nguyên|văn hóa|thể thao|du lịch|khoa học|công nghệ|giao thông|vận tải|dân tộc|tôn giáo"
    "|kinh tế|ngân sách|pháp chế|xã hội|nhân dân|đbqh|hđnd|ubnd"
    "|(cấp )?(tỉnh|thành phố|huyện|xã|phường)"
)
_DETAILS = {
    _Detail.LIMIT: _LIMIT,
    _Detail.DAY: r"(vào )?(ngày )?\d\d?[/.-]\d\d?[/.-](\d{4}|\d\d)",
    _Detail.PERIOD: r"((trong|từ|vào) )?(ngày \d\d?/\d\d?|năm \d{4}"
    r"|(tháng \d\d?|quý (iv|i{1,3}|[1-4]))((/| năm )\d{4})?)",
    _Detail.BODY: "(đến |tới |cho )?(sở|ban|ubnd|ủy ban|đoàn|thanh tra|công an|tòa án|văn phòng"
    f"|cơ quan (có thẩm quyền|chức năng))((,| và| -)? ({_SECTORS}))*"
    "( (để )?(xem xét,? )?(giải quyết|xử lý))?",
    _Detail.OTHER: "(đúng|trước) (thời )?hạn|đúng tiến độ|rồi|nhiệm vụ|công việc|kiến nghị"
    "|đơn( thư)?",
    _Detail.CAUSE: "(do )?nguyên nhân (khách|chủ) quan",
    _Detail.DOCUMENT: "((theo|tại) )?(công văn|văn bản|quyết định|báo cáo|thông báo|phiếu chuyển"
    r"|cv|qđ)( số)? \d+(/[\w-]+)*",
}
_LINK = "((và|nhưng|song|tuy nhiên,?|hiện( nay)?|vẫn) ){0,2}"
_GRAMMAR: dict[Stage | _Detail, re.Pattern[str]] = {
    **{stage: compile_phrase(f"{_LINK}({words})") for stage, words in _STAGES.items()},
    **{detail: compile_phrase(words) for detail, words in _DETAILS.items()},
}
# What a heading calls the rows below it, and how it counts them.
_HEADING_WORDS = compile_phrase(
    r"^(trang|sheet) (tính )?\d+|danh (sách|mục)|các|những|nhóm|việc|nội dung|ý kiến|(của )?cử tri"
    r"|phản ánh|khiếu nại|tố cáo|(?<!trong )(năm )?20\d\d$|(?<=\()\d+(?=[ )])"
)
_COMMUNE_NAME = re.compile(r"(?:(?<=xã)|(?<=phường))(?: [^\W\d]+){1,3}")
_TENSE = compile_phrase("đã|đang|chưa|không|chờ|sẽ")
_BEGINS_CLAUSE = compile_phrase("đã|và|nhưng|song|theo|tại")
_LONGEST = 600  # characters; the rest of a longer text is left over


class _Phrase(NamedTuple):
    kind: Stage | _Detail
    start: int
    end: int


class StateReading(NamedTuple):
    """`unread` is empty if the text is understood, or holds no word."""

    stages: frozenset[Stage]
    unread: str
    is_limited: bool  # it says "một phần" or the like, of whatever
    plain_words: str  # those that surely name a stage: "mới" or "chuyển" alone may be anything


def pattern_of(stages: Iterable[Stage]) -> str:
    """Return a pattern, for `search_words`, of headings that begin with one of these stages."""
    return f"^({'|'.join(_STAGES[stage] for stage in stages)})"


@lru_cache(maxsize=4096)
def read_state(text: str, today: date = date.max, *, is_heading: bool = False) -> StateReading:
    """Return the stages that a text names, and the words that were not understood.

    A date after `today` is not understood, unless the work is only planned.
    """
    cell = CellText(text)
    phrases = list(_scan(cell))
    stages = {phrase.kind for phrase in phrases if isinstance(phrase.kind, Stage)}
    limits = [phrase for phrase in phrases if phrase.kind is _Detail.LIMIT]
    if limits and _can_limit(cell.text[limits[0].start : limits[0].end], stages):
        cell.mark(limits[0].start, limits[0].end)
        stages = stages - DONE | {Stage.PARTLY_DONE}
    elif Stage.UNFINISHED in stages and stages & {Stage.HANDLED, Stage.RESOLVED}:
        stages = stages - DONE | {Stage.PARTLY_DONE}  # "đã giải quyết nhưng chưa dứt điểm"
    is_coherent = not any(stages & left and stages & right for left, right in _CONTRADICTIONS)
    for before, phrase in zip([None, *phrases], phrases, strict=False):
        is_apart = before is None or not _depends_on(phrase, before, cell)
        if stages and is_coherent and is_apart and _fits(phrase, cell, stages, today):
            cell.mark(phrase.start, phrase.end)
    for match in _HEADING_WORDS.finditer(cell.bare) if is_heading else ():
        cell.mark(*match.span())
    plain = (cell.text[phrase.start : phrase.end] for phrase in phrases if _is_plain(phrase, cell))
    return StateReading(frozenset(stages), cell.unread, bool(limits), ", ".join(plain))


def _scan(cell: CellText) -> Iterator[_Phrase]:
    end = 0
    for word in re.finditer(r"\w+", cell.bare[:_LONGEST]):
        if word.start() < end:
            continue
        matches = (
            (kind, pattern.match(cell.bare, word.start())) for kind, pattern in _GRAMMAR.items()
        )
        found = (_Phrase(kind, *match.span()) for kind, match in matches if match)
        if phrase := max(found, key=lambda phrase: phrase.end, default=None):
            yield phrase
            end = phrase.end
            name = _COMMUNE_NAME.match(cell.text, end) if phrase.kind is _Detail.BODY else None
            if name and name[0].istitle():
                yield _Phrase(_Detail.PLACE, *name.span())
                end = name.end()


def _can_limit(limit: str, stages: set[Stage]) -> bool:
    """Return whether a limit such as "một phần" can apply to these stages.

    A limit belongs to something done. A percentage may also stand alone, or beside "đang".
    """
    if share := re.search(r"(\d{1,9})/(\d{1,9})", limit):
        return 0 < int(share[1]) < int(share[2]) and bool(stages & DONE)
    alone = {Stage.UNDER_WAY, Stage.TIMED} if "%" in limit else set()
    return bool(stages & DONE) or stages <= alone


def _depends_on(phrase: _Phrase, before: _Phrase, cell: CellText) -> bool:
    """Return whether a phrase and the one before it make one with another meaning.

    Examples are "chậm hoàn thành" and "xong báo cáo 2".
    """
    if cell.bare[before.end : phrase.start].strip() or _BEGINS_CLAUSE.match(
        cell.bare, phrase.start
    ):
        return False
    if phrase.kind is _Detail.DOCUMENT:
        return before.kind in DONE
    is_ending = phrase.kind in {*DONE, *_GIVEN_UP, Stage.FILED}
    return is_ending and before.kind not in {*DONE, _Detail.LIMIT, _Detail.OTHER}


def _fits(phrase: _Phrase, cell: CellText, stages: set[Stage], today: date) -> bool:
    """Return whether a phrase can count as understood, because it does not change the stages.

    For example, a future date beside "done" cannot. Limits are handled by the caller.
    """
    match phrase.kind:
        case _Detail.LIMIT:
            return False
        case _Detail.DAY:
            day = as_date(cell.text[phrase.start : phrase.end])[0]
            return bool(day and (day <= today or Stage.PLANNED in stages))
        case _Detail.PERIOD:  # without "đã", "hoàn thành trong quý II" may be a plan
            return Stage.PLANNED in stages or "da" in cell.bare[: phrase.start].split()
        case _Detail.CAUSE:
            return bool(stages & WORK_LEFT)
        case _Detail.BODY | _Detail.PLACE:
            return Stage.SENT in stages
    return True


def _is_plain(phrase: _Phrase, cell: CellText) -> bool:
    words = cell.bare[phrase.start : phrase.end]
    if phrase.kind in DONE and (" " in words or words == "xong"):
        return True
    if phrase.kind is Stage.FILED and "luu" in words and "don" in cell.bare.split():
        return True
    return isinstance(phrase.kind, Stage) and bool(_TENSE.search(words))
