"""Two letters and two tasks from the council's earlier registers, read as any file is."""

from datetime import date, timedelta

import msgspec

from hub.catalogue import LANGUAGES
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.letters.identity import key_of
from office.casework.letters.importing import forms as letter_forms
from office.casework.letters.importing.reader import LetterReader
from office.casework.letters.importing.records import OldLetter, add_old_letter
from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.importing import forms as task_forms
from office.casework.tasks.importing.reader import TaskReader
from office.casework.tasks.importing.records import OldTask, add_old_task
from office.kit.changes import change
from office.kit.imports.draft import ImportDraft
from office.kit.imports.readers import FormReader

LETTERS = """Số đơn;Ngày nhận;Họ tên;Phân loại;Nội dung;Cơ quan giải quyết;Ngày chuyển;Hạn trả lời
41/ĐT;{start};Hồ Văn Tịnh;Kiến nghị;Đề nghị sửa cầu dân sinh thôn 4.;Sở Xây dựng;{start};{due}
42/ĐT;{start};Mai Thị Lành;Phản ánh;Trạm y tế xã thiếu thuốc bảo hiểm.;Sở Y tế;{start};{due}
"""
TASKS = """Nội dung công việc;Đơn vị thực hiện;Ngày giao;Thời hạn hoàn thành
Rà soát các cầu dân sinh xuống cấp;Sở Xây dựng;{start};{due}
Báo cáo việc quyết toán các dự án đã bàn giao;Sở Tài chính;{start};{due}
"""


def add_demo_backlog(site: Site) -> None:
    today, settings, language = localtime(site.now()).date(), site.auth.settings, LANGUAGES[0]
    secret = key_of(settings).digest("import", b"")
    letters = LetterReader(letter_forms.schema(), letter_forms.RowForm, language, [], today, secret)
    tasks = TaskReader(task_forms.schema(), task_forms.RowForm, language, set(), {}, today)
    with change(site.office, CLERK, site.now()) as tx:
        for values in _read(letters, LETTERS, today):
            add_old_letter(tx, settings, msgspec.json.decode(values, type=OldLetter))
        bodies = Bodies(tx.connection, today)
        for values in _read(tasks, TASKS, today):
            add_old_task(tx, bodies, msgspec.json.decode(values, type=OldTask))


def _read(reader: FormReader, file: str, today: date) -> list[str]:
    """Return the records of a file whose rows are all overdue."""
    content = file.format(start=today - timedelta(days=100), due=today - timedelta(days=40))
    draft = reader.read(ImportDraft(name="so-cu.csv"), content.encode())
    return [record.values for record in draft.records.values()]
