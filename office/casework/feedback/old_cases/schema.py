"""The columns of a file of cases, and the headings under which cities and Open311 keep them."""

from hub.catalogue import LANGUAGES, text
from office.casework.feedback.old_cases.rules import STANDINGS
from office.kit.forms import Form, LongTextField, TextField
from office.kit.imports.draft import ROWS
from office.kit.imports.importer import MAX_ROWS
from office.kit.tabular.schema import Schema, Table
from office.kit.tabular.states import Stage, pattern_of


class RowForm(Form):
    """Names the columns. `parser.py` checks their values, since a fault rarely holds a row back."""

    reference = TextField("old_cases.reference")
    received = TextField("old_cases.received", required=True)
    title = TextField("old_cases.subject")
    text = LongTextField("old_cases.text")
    kind = TextField("old_cases.kind")
    service = TextField("old_cases.service")
    place = TextField("old_cases.place")
    address = TextField("old_cases.address")
    lat = TextField("old_cases.lat")
    lon = TextField("old_cases.lon")
    body = TextField("old_cases.body")
    state = TextField("old_cases.state")
    due = TextField("old_cases.due")
    closed = TextField("old_cases.closed")
    updated = TextField("old_cases.updated")
    answer = LongTextField("old_cases.answer")
    name = TextField("old_cases.name")
    phone = TextField("old_cases.phone")
    email = TextField("old_cases.email")


_HEADINGS = {
    "reference": ("service_request_id", "Mã", "Mã phản ánh", "Mã số", "Số phiếu", "ID", "Code"),
    "received": ("requested_datetime", "Ngày", "Ngày gửi", "Ngày phản ánh", "Date", "Opened"),
    "text": ("description", "Nội dung phản ánh", "Mô tả"),
    "kind": ("service_name", "Loại", "Chuyên mục", "Category", "Type"),
    "service": ("service_code",),
    "place": ("Xã", "Phường", "Phường, xã", "Địa bàn", "Ward"),
    "address": ("address_string", "Địa điểm", "Vị trí"),
    "lat": ("lat", "Tọa độ"),
    "lon": ("long", "lng"),
    "body": ("agency_responsible", "Đơn vị xử lý", "Agency", "Department"),
    "state": ("status", "Tình trạng"),
    "due": ("expected_datetime", "Hạn"),
    "closed": ("closed_datetime", "closed_date"),
    "updated": ("updated_datetime",),
    "answer": ("status_notes", "Trả lời"),
}
# The first that fits a heading counts, so the narrower come first.
_HINTS = {
    "due": "^(hạn|thời hạn|ngày (hết|đến) hạn)",
    "closed": "^(ngày|thời (gian|điểm)) (đóng|hoàn|xử lý|giải quyết|trả lời|kết thúc|xong)",
    "updated": "^((ngày|thời gian) )?cập nhật",
    "received": "^(ngày|thời (gian|điểm)) (tiếp nhận|nhận|gửi|tạo|phản ánh|báo)|^thời gian$",
    "phone": "điện thoại|sđt",
    "name": "^(họ (và )?tên|(tên )?người (gửi|phản ánh|báo))",
    "body": "^(cơ quan|đơn vị)(?! phối hợp)",
    "answer": "^(kết quả|nội dung (trả lời|xử lý))",
    "state": "^(trạng thái|tình trạng)",
    "kind": "^(lĩnh vực|loại|chuyên mục)",
    "address": "^địa (chỉ|điểm)",
    "place": "^(xã|phường)",
    "reference": "^mã (pa|hồ sơ|phiếu)",
    "text": "^nội dung",
}


def schema() -> Schema:
    columns = {
        name: (*(text(language, field.key) for language in LANGUAGES), *_HEADINGS.get(name, ()))
        for name, field in RowForm(LANGUAGES[0]).fields.items()
    }
    table = Table(
        names=tuple(text(language, "old_cases.title") for language in LANGUAGES),
        columns={"order": ("STT", "TT", "Số TT", "Số thứ tự", "No."), **columns},
        needed=("received",),
        part=r"\w+",  # every sheet may hold more of them
        hints=_HINTS,
        shared=("kind", "place", "body", "state", "due", "closed"),
        joined={"name": " "},
        ticks={
            "state": pattern_of(stage for stage in STANDINGS.by_stage if stage is not Stage.TIMED),
            "kind": "",
        },
        unnamed=True,
        most=MAX_ROWS,
    )
    return Schema({ROWS: table}, unbroken=True)
