"""Personal reasons reach no minutes, annex or ordinary archive, and are found in older texts."""

import msgspec
import pytest

from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.rooms import TakePresiding
from office.decisions.record.account import Part
from office.decisions.record.annexes.files import annex_contents
from office.decisions.record.archive import verify
from office.decisions.record.archive.record import record_of, write_record
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.minutes.rules import Entry, ManualEdit, apply_edits, screened
from office.decisions.record.personal_reasons import states_any, trace_of, without_reasons
from office.text.official.document import Style
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import Recorded
from tests.hub.record.sheets_helpers import Rated
from tests.office.decisions.record.accounts import account_of

REASONS = {
    "Lê An": [trace_of("Ốm.")],
    "Võ Bình": [trace_of("Ốm (sốt) nặng;\nnằm viện")],
    "Đỗ Cúc": [trace_of("Hóa trị ung thư gan")],
    "Hồ Dũng": [trace_of("Cấp cứu")],
}


def test_no_output_has_a_reason_that_the_whole_record_has(tmp_path) -> None:
    record = Rated()
    left = RecordAttendance(
        sitting="B1", people=("A9",), kind=AttendanceKind.LEFT_EARLY, reason="Đi chạy thận"
    )
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    record.ask(CLERK, left)
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    record.ask("A2", TakePresiding(reason="Chủ tọa đi cấp cứu"))
    reasons = ["Nằm viện", "Chờ nghỉ hưu", "chạy thận", "cấp cứu"]

    def found_in(part: Part) -> list[str]:
        account = account_of(record, part)
        write_record(tmp_path, record_of(account, record.rows, record.boxes))
        assert verify.read_journal(tmp_path, []).votes[record.vote].recounted
        told = repr((account, draft(account), annex_contents(account, "vi")))
        told += (tmp_path / "journal.jsonl").read_text("utf-8")
        return [reason for reason in reasons if reason in told]

    assert (found_in(Part.OPEN), found_in(Part.WHOLE)) == ([], reasons)
    assert account_of(record).personal_reasons.keys() >= {"Lê Hà", "Nguyễn Văn A9", "Nguyễn Văn A2"}


@pytest.mark.parametrize(
    ("line", "left"),
    [
        (
            "Vắng (2): Lê An (Tổ 1) (Ốm); Võ Bình (Ốm (sốt) nặng; nằm viện).",
            "Vắng (2): Lê An (Tổ 1); Võ Bình.",
        ),
        ("Bà Đỗ Cúc vắng vì hóa trị ung thư gan.", "Bà Đỗ Cúc vắng vì …."),
        ("Hồ Dũng điều hành. Lý do nhận quyền chủ tọa: Cấp cứu.", "Hồ Dũng điều hành."),
    ],
)
def test_a_reason_is_found_and_taken_out(line: str, left: str) -> None:
    assert (states_any(line, REASONS), without_reasons(line, REASONS)) == (True, left)
    assert not states_any(left, REASONS)


def test_the_same_words_about_nobody_stay() -> None:
    line = "Bệnh viện tỉnh thiếu  thuốc hóa trị ung thư gan và xe cấp cứu."
    assert (states_any(line, REASONS), without_reasons(line, REASONS)) == (False, line)


def test_an_edit_from_an_earlier_release_loses_its_reason_and_needs_no_second_look() -> None:
    record = Recorded()
    record.opened()
    account = account_of(record)
    [line] = (line for line in draft(account) if line.key == "absent_excused:B1")
    was = line.text.replace("A71", "A71 (Nằm viện điều trị)")
    stored = {"key": line.key, "after": "", "item": "", "event": 1, "style": Style.BODY, "bold": ()}
    stored |= {"original": was, "text": f"{was} Đã báo cáo.", "reason": "", "author": "", "at": 0}
    edited = apply_edits([Entry(line, line.text)], [msgspec.convert(stored, ManualEdit)])
    [entry] = screened(edited, account.personal_reasons)
    assert (entry.paragraph.text, entry.warning) == (f"{line.text} Đã báo cáo.", "")
    assert "Nằm viện" not in repr(entry)
