"""The cells of one letter in a file, and the headings under which offices keep them.

The file is a spreadsheet of an office's earlier register of citizens' letters. `_HINTS` maps each
field to a pattern for the headings of its column.
"""

from hub.catalogue import LANGUAGES, text
from office.casework.letters import labels
from office.casework.letters.forms import LONGEST_TEXT, MOST_PEOPLE
from office.casework.letters.importing.wording import KINDS, kind_in
from office.casework.petitions.importing.forms import NameField
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, NumberField
from office.kit.forms.fields import EMPTY_INPUTS, Field, Invalid, check_not_before, normalize_phone
from office.kit.imports.draft import ROWS
from office.kit.imports.importer import MAX_ROWS
from office.kit.imports.readers import build_columns
from office.kit.tabular.schema import Schema, Table

_WRITER = "(người|công dân) (gửi|viết|đứng|nộp|khiếu nại|tố cáo|có đơn)"
# The first that fits a heading counts, so the narrower come first.
_HINTS = {
    "neutral": "trung tính",
    "notation": "^(số|ký hiệu|văn bản|công văn|phiếu)( \\w+){0,6} chuyển|^(số )?phiếu chuyển",
    "answer_notation": "^(số( \\w+){0,4}|văn bản|công văn) trả lời",
    "due": "^(hạn|thời hạn|ngày (hết|đến) hạn)",
    "answered_on": "^ngày( \\w+){0,4} (trả lời|kết quả|giải quyết)",
    "sent_on": "^ngày( \\w+){0,3} chuyển(?! đến$)",
    "received": "^(ngày|thời gian)(( tháng)?( năm)?$|( \\w+){0,2} (nhận|đến|vào sổ))",
    "people": "^số (lượng )?người",
    "phone": "^(số )?(điện thoại|đt)|^sđt",
    "id_number": "^(số )?(cccd|cmnd|căn cước|định danh)",
    "representatives": "^(người )?đại diện",
    "name": f"^(họ (và )?tên|tên|chủ đơn|công dân$|{_WRITER})(?!.* bị )",
    "address": "^(địa chỉ|nơi (ở|cư trú)|thường trú)",
    "body": "^(cơ quan|đơn vị|nơi)(?! chuyển đến| gửi| bị)|^(đã )?chuyển (đến|tới|cho|cơ quan)",
    "answer": "^(nội dung|ý kiến) trả lời|^trả lời|^kết quả (giải quyết|trả lời)",
    "state": "^(trạng thái|tình trạng|tiến độ|(kết quả|hướng|tình hình) xử lý|kết quả$)",
    "kind": "^(phân )?loại|^tính chất",
    "reference": "^(số|mã)( số)?( (đơn|đến|cũ|hồ sơ|vào sổ|sổ|tiếp nhận|đăng ký)|$)",
    "summary": "^((tóm tắt )?nội dung|trích yếu|tóm tắt|vụ việc)",
}


class KindField(ChoiceField):
    """A letter's class, such as complaint or denunciation, read from an office's own words.

    An unclear cell is refused with no suggestion, since a wrong guess could expose a denouncer.
    """

    def parse(self, raw_value: str) -> str:
        try:
            return super().parse(raw_value)
        except Invalid:
            if kind := kind_in(raw_value):
                return kind
            raise Invalid(self, "letters.kind_unclear") from None


class StateField(ChoiceField):
    longest, nothing = 1000, EMPTY_INPUTS


class PhonesField(NameField):
    """A telephone number. A cell that is not a single number is kept as it is written."""

    def parse(self, raw_value: str) -> str:
        return normalize_phone(raw_value) or raw_value


class AnswerField(LongTextField):
    longest, nothing = LONGEST_TEXT, EMPTY_INPUTS


class RowForm(Form):
    reference = NameField("letters.reference")
    received = DateField("letters.received", required=True)
    name = NameField("letters.field_name")
    address = NameField("letters.field_address")
    phone = PhonesField("letters.field_phone")
    id_number = NameField("letters.field_id_number")
    representatives = LongTextField("letters.field_representatives", longest=1000)
    people = NumberField("letters.people")
    kind = KindField("letters.kind", labels.KIND.choices, required=True)
    summary = LongTextField("letters.summary", required=True, longest=LONGEST_TEXT)
    neutral = LongTextField("letters.neutral_shown")
    state = StateField("letters.state", labels.STATE.choices)
    body = NameField("letters.body")
    notation = NameField("letters.sent_notation")
    sent_on = DateField("letters.sent_on")
    due = DateField("letters.due")
    answered_on = DateField("letters.answered_on")
    answer_notation = NameField("letters.answer_notation")
    answer = AnswerField("letters.answer")

    def validate_people(self, field: Field) -> None:
        if not 1 <= field.data <= MOST_PEOPLE:
            raise Invalid(field, "letters.people_outside", most=MOST_PEOPLE)

    def validate_sent_on(self, field: Field) -> None:
        check_not_before(field, self.received)

    def validate_due(self, field: Field) -> None:
        check_not_before(field, self.received, self.sent_on)

    def validate_answered_on(self, field: Field) -> None:
        check_not_before(field, self.received, self.sent_on)


def schema() -> Schema:
    columns = build_columns(RowForm)
    table = Table(
        names=tuple(text(language, "letters.title") for language in LANGUAGES),
        columns=columns,
        needed=("summary",),
        part=r"\w+",  # every sheet may hold more of them
        hints=_HINTS,
        shared=tuple(name for name in columns if name not in ("summary", "order")),
        joined={"name": " "},
        ticks={"kind": f"^(đơn )?({'|'.join(KINDS.values())})( phản ánh)?$"},
        many_ticks=("kind",),
        unnamed=True,
        most=MAX_ROWS,
    )
    return Schema({ROWS: table}, unbroken=True)
