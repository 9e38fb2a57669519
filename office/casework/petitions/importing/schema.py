"""The headings under which offices keep petitions.

`_HEADINGS` lists each column's exact headings, and `_HINTS` has patterns for others. `_TICKS`
matches the headings of columns in which a tick stands for a value. `_PARAGRAPHS` finds petitions in
running text.
"""

from hub.catalogue import LANGUAGES, text
from office.casework.petitions.importing.forms import STATUSES, RowForm
from office.casework.petitions.importing.sections import ASKING
from office.casework.petitions.rules import Result
from office.kit.imports.draft import ROWS
from office.kit.imports.importer import MAX_ROWS
from office.kit.tabular.schema import Paragraphs, Schema, Table
from office.kit.tabular.states import pattern_of

_HEADINGS = {
    "reference": ("Mã", "Mã số", "Mã kiến nghị", "Mã KN", "Số hiệu", "Code"),
    "text": ("Nội dung kiến nghị", "Kiến nghị", "Ý kiến, kiến nghị", "Ý kiến cử tri"),
    "place": ("Xã", "Xã, phường", "Phường, xã", "Địa phương", "Địa bàn", "Đơn vị", "Commune"),
    "received": ("Ngày", "Ngày tiếp nhận", "Ngày tiếp xúc", "Thời gian", "Date"),
    "level": ("Cấp", "Cấp thẩm quyền", "Cấp giải quyết"),
    "body": ("Cơ quan", "Cơ quan giải quyết", "Cơ quan trả lời"),
    "state": ("Trạng thái", "Status"),
    "result": ("Kết quả giải quyết",),
    "answer": ("Trả lời",),
}
# The first that fits a heading counts, so the narrower come first.
_HINTS = {
    "repeat_of": "^trùng",
    "due": "^(hạn|thời hạn|ngày (hết|đến) hạn)",
    "answered_on": "^ngày (văn bản )?trả lời",
    "sent_on": "^ngày (chuyển|gửi|giao)",
    "received": "^(ngày|thời gian)",
    "helping": "^(cơ quan |đơn vị )?phối hợp",
    "body": "^(cơ quan|(đơn vị|nơi) (chủ trì|giải quyết|trả lời|xử lý|thực hiện|nhận|được giao))",
    "level": "^(cấp (có )?)?thẩm quyền|^phân cấp",
    "committee": "^ban (giám sát|thẩm tra|phụ trách|hđnd)",
    "notation": "^(số )?(văn bản|công văn) trả lời",
    "answer": "^((nội dung|ý kiến|kết quả) )?trả lời",
    "result": "^(phân loại )?kết quả",
    "state": "^(trạng thái|tình trạng|tiến độ)",
    "field": "^(nhóm )?lĩnh vực|^nhóm vấn đề",
    "district": "^(quận )?huyện",
    "place": "^((cử tri |tên )?(xã|phường)|địa (bàn|phương|điểm)|(đơn vị|nơi) (có )?kiến nghị)",
    "reference": "^mã",
    "round": "^kỳ họp",
    "batch": "^đợt",
    "text": "^((tóm tắt )?nội dung|(các )?ý kiến|kiến nghị (của )?cử tri|trích yếu)",
}
_RESULT_STAGES = [stage for stage, status in STATUSES.by_stage.items() if status in tuple(Result)]
_TICKS = {
    "result": pattern_of(_RESULT_STAGES)
    + "|^(đã|đang|chưa|sẽ) (gq|xử lý|thực hiện)|một phần|^không thuộc thẩm quyền",
    "state": pattern_of(stage for stage in STATUSES.by_stage if stage not in _RESULT_STAGES),
    "level": "^(cấp (tỉnh|huyện|xã)|(cấp )?trung ương)$",
    "field": "",
}
_ASKS = f"({ASKING}|kiến nghị|đề xuất|có ý kiến)"
_PARAGRAPHS = Paragraphs(
    record=f"{ASKING}|(cử tri|nhân dân) (.* )?{_ASKS}"
    "|^(kiến nghị|đề xuất) (?!của|về|thuộc|với|đối với|chung|cụ thể|khác|cử tri|gửi)\\w+",
    opening=f"^cử tri (\\w+ ){{0,6}}(xã|phường|thị trấn|đặc khu) .*{_ASKS}",
    lead_in=f"^cử tri (.* )?{_ASKS}( (một số|các|những|\\d+) (nội dung|vấn đề))?( (như )?sau)?$",
    heading="^((về |nhóm )?lĩnh vực|về(?! việc)|đối với|(cử tri )?(xã|phường)( \\w+){1,3}$)",
    reply="^((\\w+ ){0,10}trả lời( như sau)?|kết quả( giải quyết)?)$",
    reply_field="answer",
)


def _columns() -> dict[str, tuple[str, ...]]:
    return {
        name: (*(text(language, field.key) for language in LANGUAGES), *_HEADINGS.get(name, ()))
        for name, field in RowForm(LANGUAGES[0]).fields.items()
    }


def schema() -> Schema:
    columns = _columns()
    table = Table(
        names=tuple(text(language, "petitions.title") for language in LANGUAGES),
        columns={"order": ("STT", "TT", "Số TT", "Số thứ tự", "No."), **columns},
        needed=("text",),
        part=r"\w+",  # every sheet may hold more of them
        hints=_HINTS,
        shared=tuple(value for value in columns if value != "text"),
        ticks=_TICKS,
        many_ticks=("state",),
        beside_ticks={"result": "answer"},
        paragraphs=_PARAGRAPHS,
        unnamed=True,
        most=MAX_ROWS,
    )
    return Schema({ROWS: table}, unbroken=True)
