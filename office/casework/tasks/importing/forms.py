"""The cells of one task in a file, and the headings under which offices keep them."""

import re

from hub.catalogue import LANGUAGES, text
from office.casework.petitions.importing.forms import NameField
from office.casework.tasks.giving.forms import MOST_HELPERS
from office.casework.tasks.rules import ENDING, Status
from office.kit.forms import ChoiceField, DateField, Form, LongTextField
from office.kit.forms.fields import EMPTY_INPUTS, Field, Invalid, check_not_before
from office.kit.imports.draft import ROWS
from office.kit.imports.importer import MAX_ROWS
from office.kit.imports.readers import build_columns
from office.kit.imports.statuses import Statuses
from office.kit.tabular.schema import Schema, Table
from office.kit.tabular.states import DONE, Stage

_DOCUMENT = "văn bản|nghị quyết|kết luận|thông báo"
# The first that fits a heading counts, so the narrower come first.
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
STATUSES = Statuses(
    by_stage={
        Stage.UNSATISFACTORY: Status.UNSATISFACTORY,
        Stage.PARTLY_DONE: Status.PARTLY_DONE,
        Stage.DECLINED: Status.NOT_IMPLEMENTED,
        Stage.WITHDRAWN: Status.WITHDRAWN,
        **dict.fromkeys(DONE, Status.DONE),
        **dict.fromkeys(
            (
                *(Stage.NEW, Stage.SENT, Stage.WAITING, Stage.PLANNED, Stage.NOT_STARTED),
                *(Stage.STUDYING, Stage.UNDER_WAY, Stage.UNFINISHED, Stage.UNANSWERED),
            ),
            Status.NOT_DONE,
        ),
        Stage.TIMED: Status.OVERDUE,
    },
    labels={status.value: f"tasks.status_{status}" for status in Status},
    ended=(*ENDING, Status.WITHDRAWN),
)


class StatusField(ChoiceField):
    longest, nothing = 1000, EMPTY_INPUTS


class RowForm(Form):
    """Validates one row of an imported file. `extended` is the extended deadline."""

    title = LongTextField("views.task", required=True, longest=8000)
    source_title = NameField("views.source_title")
    body = NameField("views.body", required=True)
    helping = LongTextField("views.helping", longest=1000)
    given_on = DateField("views.given_on")
    due = DateField("tasks.import_due", required=True)
    extended = DateField("tasks.import_extended", deadline=True)
    status = StatusField("views.status", STATUSES.labels)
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
