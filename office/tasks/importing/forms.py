"""The cells of one task in a file, and the headings under which offices keep them."""

import re
from datetime import date

from hub.catalogue import LANGUAGES, text
from office.kit.forms import ChoiceField, DateField, Form, LongTextField
from office.kit.forms.fields import EMPTY_INPUTS, Field, Invalid, check_not_before
from office.kit.imports.draft import ROWS
from office.kit.imports.importer import MAX_ROWS
from office.kit.imports.readers import build_columns
from office.kit.tables.schema import Schema, Table
from office.kit.tables.words import first_matching_key
from office.petitions.importing.forms import NameField
from office.tasks.giving.dates import deadline_in
from office.tasks.giving.forms import MOST_HELPERS
from office.tasks.rules import Status

_DOCUMENT = "văn bản|nghị quyết|kết luận|thông báo"
# In both tables the first that fits counts, so the narrower come first.
_HINTS = {
    "extended": "gia hạn|^(thời )?hạn mới",
    "due": "^(thời )?hạn|^(ngày|thời gian) (phải |cần )?(hoàn thành|(hết|đến) hạn)|^deadline",
    "given_on": f"^(ngày|thời gian)( tháng)? (giao|ban hành|ký|chỉ đạo|{_DOCUMENT})",
    "helping": "^(?!.*chủ trì).*phối hợp",
    "body": "^(cơ quan|đơn vị)(?! giao| ban hành| theo dõi)|^chủ trì|^giao cho",
    "status": "^(tình trạng|trạng thái|tiến độ|đánh giá)",
    "remark": "^(kết quả|tình hình)",
    "product": "^sản phẩm",
    "source_title": f"^(căn cứ|nguồn( giao)?$|(số( \\w+){{0,2}} |theo )?({_DOCUMENT}))",
    "title": "^((tên|nội dung) )?(nhiệm vụ|công việc)|^nội dung|^việc",
}
_FINISHED = "(hoàn thành|xong|kết thúc)"
_STATUSES: dict[str, str] = {
    Status.UNSATISFACTORY: "(chưa|không) (đạt|đáp ứng)|làm lại",
    Status.PARTLY_DONE: f"một phần|1 phần|cơ bản|gần {_FINISHED}",
    Status.NOT_IMPLEMENTED: "(không|dừng|thôi) thực hiện",
    Status.NOT_DONE: f"chưa|đang|chờ|(sẽ|sắp|dự kiến|không|chậm) {_FINISHED}",
    Status.WITHDRAWN: "thu hồi|hủy|huỷ",
    Status.DONE: f"{_FINISHED}|đã thực hiện",
    Status.OVERDUE: "(quá|trễ|trong|còn|đến) hạn|chậm|mới giao",
}


def status_in(words: str) -> str:
    """Return the status that some words name, or ""."""
    if share := re.search(r"(\d{1,3})(?:[.,]\d+)?\s*%", words):
        percent = int(share[1])
        return Status.DONE if percent >= 100 else Status.PARTLY_DONE if percent else Status.NOT_DONE
    return first_matching_key(_STATUSES, words) or ""


class StatusField(ChoiceField):
    longest, nothing = 1000, EMPTY_INPUTS

    def parse(self, raw_value: str) -> str:
        try:
            return super().parse(raw_value)
        except Invalid:
            if status := status_in(raw_value):
                return status
            raise


class DeadlineField(DateField):
    """It also reads a period with its year, such as `quý II/2027`, as in a conclusion's text."""

    def parse(self, raw_value: str) -> date:
        try:
            return super().parse(raw_value)
        except Invalid:
            if day := _end_of_period(raw_value):
                return day
            raise


def _end_of_period(words: str) -> date | None:
    year = re.search(r"\b20\d\d\b", words)
    if not year or "kể từ" in words.lower():  # days are counted from a start that is not known
        return None
    since = date(int(year[0]), 1, 1)
    phrasings = words, f"trong {words}", f"trong tháng {words}"
    found = (deadline_in(phrase, since, lambda _: True) for phrase in phrasings)
    return next((deadline.day for deadline in found if deadline and deadline.day), None)


class RowForm(Form):
    title = LongTextField("views.task", required=True, longest=8000)
    source_title = NameField("views.source_title")
    body = NameField("views.body", required=True)
    helping = LongTextField("views.helping", longest=1000)
    given_on = DateField("views.given_on")
    due = DeadlineField("tasks.import_due", required=True)
    extended = DeadlineField("tasks.import_extended")
    status = StatusField("views.status", {it.value: f"tasks.status_{it}" for it in Status})
    product = NameField("views.product")
    remark = LongTextField("tasks.import_progress", longest=8000)

    def validate_due(self, field: Field) -> None:
        check_not_before(field, self.given_on)

    def validate_extended(self, field: Field) -> None:
        check_not_before(field, self.due)

    def validate_helping(self, field: Field) -> None:
        if len(names_in(field.data)) > MOST_HELPERS:
            raise Invalid(field, "giving.too_many_helpers", most=MOST_HELPERS)


def names_in(cell: str) -> list[str]:
    """Return the bodies of a cell. A comma parts them only before a word that begins a name."""
    parts = re.split(
        r"[;\n]|,(?= *(?:Sở|Ban|UBND|Ủy ban|Văn phòng|Công an|Thanh tra|[Cc]ác)\b)", cell
    )
    return [name for part in parts if (name := part.strip(" -–+.")) not in ("", *EMPTY_INPUTS)]


def schema() -> Schema:
    columns = build_columns(RowForm)
    table = Table(
        names=tuple(text(language, "tasks.title") for language in LANGUAGES),
        columns=columns,
        needed=("title",),
        part=r"\w+",  # every sheet may hold more of them
        hints=_HINTS,
        shared=tuple(name for name in columns if name not in ("title", "order")),
        unnamed=True,
        most=MAX_ROWS,
    )
    return Schema({ROWS: table}, unbroken=True)
