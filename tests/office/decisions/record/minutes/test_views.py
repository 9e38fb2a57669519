"""From the growing draft to issued minutes and their correction, through a real hub."""

import getpass
from datetime import timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth.audit import AuditAction
from hub.catalogue import text
from hub.clock import localtime, machine_time
from hub.meeting.state.meeting import Session
from nghitruong.__main__ import main
from nghitruong.demo.office import minutes
from office.decisions.record.loader import account_in
from office.decisions.record.minutes.files import final_paragraphs, minutes_files
from office.decisions.record.recordings.storage import MADE, RecordingFolder
from office.decisions.record.transcripts.queries import clip_name
from office.kit.changes import change
from office.kit.database.verify import verify_tables
from office.kit.formats import format_weekday
from office.papers.outgoing import operations
from office.papers.outgoing.tables import outgoing, signers
from office.papers.registers.books import OUT
from office.sessions.documents.tables import documents, renditions
from tests.hub.auth.hall import THE_HUB
from tests.hub.web.guests import forms_of
from tests.office.decisions.record.minutes.desk import (
    BEHIND_DOORS,
    CLOSED,
    MINUTES,
    MORNING,
    SUBMIT,
    WHOLE_DAY,
    WORD,
    key_of,
    page,
    secretary_of,
    submit,
    until_worked,
    write,
)
from tests.office.decisions.record.minutes.views_helpers import in_word
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.papers.paperwork.in_word import take
from tests.office.papers.signing.signed import signed_and_issued
from tests.office.secretariat import ONE, read_pdf
from tests.office.sessions.members.council import council, words_of

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]


def rows(papers, table):
    with papers.office.connect() as connection:
        return connection.execute(select(table).order_by(table.c.id)).all()


def issue_last(papers):
    signed_and_issued(papers.office, papers.settings, rows(papers, outgoing)[-1].id)


def test_a_running_sitting_is_edited_beside_its_journal(office, papers):
    secretary = secretary_of(office, MORNING)
    assert "Dự thảo tự cập nhật" in page(secretary)
    speech, result = key_of(secretary, "speech:"), key_of(secretary, "result:")
    assert "Công bố: 6 tán thành, thông qua" in page(secretary, f"{MINUTES}?line={result}&side")
    assert f"{ONE}/replay?event={speech[7:]}" in secretary.page
    assert_cannot_submit(secretary)
    heard(secretary, papers, speech)
    two_at_once(secretary, office.visitor("C1"))
    write(secretary, result, "Kết quả: 5 đại biểu tán thành.")
    assert secretary.refusal() == text("vi", "minutes.counts_fixed")
    secretary.follow(write(secretary, speech, "Đại biểu nói ngắn."))
    secretary.follow(secretary.fill_in(f"{MINUTES}?restore"))
    assert "nói ngắn" not in secretary.text()
    secretary.follow(write(secretary, speech, "<b>Hội trường</b> vỗ tay.", "insert"))
    assert "<ins>&lt;b&gt;Hội trường&lt;/b&gt; vỗ tay.</ins>" in secretary.page
    secretary.follow(write(secretary, "presidium", "", "delete"))
    assert "<del>Chủ tọa kỳ họp" in secretary.page
    through_word(secretary)
    chair = office.visitor("A1")
    assert "vỗ tay" in page(chair)
    assert "<textarea" not in chair.page
    mark = secretary.open(f"{MINUTES}/progress").text
    assert f'data-mark="{mark}"' in chair.page
    secretary.follow(write(secretary, "venue", "Địa điểm: Hội trường."))
    assert secretary.open(f"{MINUTES}/progress").text != mark


def heard(secretary, papers, speech):
    assert secretary.open(clip := f"{MINUTES}/clip/{speech[7:]}").status_code == 404
    (folder := RecordingFolder.of(papers.settings, 1, "B1").folder / MADE).mkdir(parents=True)
    (folder / f"{clip_name(speech[7:])}.mp3").write_bytes(b"sound")
    assert "Nghe 0 giây" in page(secretary, f"{MINUTES}?line={speech}")
    (folder / f"{clip_name(speech[7:])}.json").write_text('{"id":"","wish":"","unrecorded":25}')
    assert "Có 25 giây không được ghi âm" in page(secretary, f"{MINUTES}?line={speech}")
    assert secretary.open(clip).content == b"sound"


def two_at_once(secretary, clerk):
    page(clerk, f"{MINUTES}?line=venue")
    assert write(secretary, "venue", "Địa điểm: Số 2.", reason=" ").status_code == 400
    assert "Địa điểm: Số 2.</textarea>" in secretary.page
    secretary.follow(write(secretary, "venue", "Địa điểm: Số 2, Trầm Hương."))
    assert "Số <ins>2</ins>, Trầm Hương." in secretary.page
    clerk.fill_in(f"{MINUTES}?change", text="Địa điểm: Số 3.", reason="Sai", act="change")
    assert "vừa thay đổi" in clerk.refusal()
    clerk.follow(clerk.fill_in(f"{MINUTES}?change", act="change"))
    assert "Số <ins>3</ins>" in clerk.page


def through_word(secretary):
    file = secretary.open(f"{MINUTES}/file").content
    page(secretary, WORD)
    secretary.hand_in(WORD, "a.docx", file)
    assert "không có thay đổi nào" in secretary.text()
    page(secretary, WORD)
    assert secretary.hand_in(WORD, "a.docx", b"text").status_code == 400
    secretary.follow(write(secretary, "venue", "Địa điểm: Số 4."))
    page(secretary, WORD)
    secretary.hand_in(WORD, "a.docx", in_word(in_word(file, "Số 3", "Số 5"), "vỗ tay", "đứng dậy"))
    assert "2 thay đổi trong tệp" in secretary.text()
    assert "Cả hai bên đều sửa" in secretary.text()
    assert take(secretary, MINUTES, "here", reason="").status_code == 400
    secretary.follow(take(secretary, MINUTES, "here"))
    assert all(words in secretary.text() for words in ("đứng dậy", "Số 4"))
    page(secretary, WORD)
    secretary.hand_in(WORD, "a.docx", in_word(file, "vỗ tay", "vỗ tay to"))
    secretary.follow(take(secretary, MINUTES, "file"))
    assert all(words in secretary.text() for words in ("vỗ tay to", "Số 4"))


def test_minutes_are_locked_returned_issued_corrected_and_carried_on(office, papers, capsys):
    secretary = secretary_of(office, WHOLE_DAY)
    closed = localtime(office.meeting().sittings["B2"].closed_at)
    due = format_weekday("vi", closed.date() + timedelta(days=10), closed.year).split()[-1]
    assert "Duyệt và trình ký biên bản" in page(secretary, "/office")
    assert due in secretary.text()
    locked_and_returned(secretary, office.visitor("C1"), papers)
    submit(secretary, papers)
    issue_last(papers)
    told = read_pdf(secretary.open(f"{MINUTES}/file?paper=2&pdf").content)
    assert all(words in told for words in ("Nhà khách", "Chính phủ", "Phụ lục", "THƯ KÝ"))
    assert BEHIND_DOORS not in told
    for old in (f"{OUT}/2", "/office/signing/2"):
        assert secretary.follow(secretary.open(old)) == MINUTES
    story = page(office.visitor("C1"), f"{OUT}/1") + page(secretary)
    deeds = ("Hệ thống trả lại", "trình ký", " đã ký ", " ban hành Tình trạng")
    assert all(one in story for one in deeds)
    corrected(secretary, papers)
    carried(office, secretary, papers)
    out = office.hub.data / "out"
    assert main(["minutes", "1", "--data", str(office.hub.data), "--out", str(out)]) == 0
    assert {"bien-ban.pdf", "bien-ban-dinh-chinh-1.docx"} < {one.name for one in out.iterdir()}
    assert office.audited(AuditAction.EXPORTED) == [(f"shell:{getpass.getuser()}", "session 1")]
    assert "bien-ban.docx" in capsys.readouterr().out


def test_reissued_minutes_keep_their_title_and_name_the_annulled_ones(office, papers):
    secretary = secretary_of(office, WHOLE_DAY)
    submit(secretary, papers, title="Kỳ họp chuyên đề")
    issue_last(papers)
    with change(papers.office, THE_HUB, machine_time()) as tx:
        operations.annul(tx, 1, "Ký nhầm bản")
    submit(secretary, papers)
    assert [one.title for one in rows(papers, outgoing)] == ["Biên bản Kỳ họp chuyên đề"] * 2
    told = words_of(secretary.open(f"{MINUTES}/file?paper=2").content)
    assert "Biên bản này thay thế Biên bản số 01/BB-HĐND ngày" in told


def assert_cannot_submit(secretary):
    secretary.open(MINUTES)
    forms = forms_of(secretary.page)
    assert SUBMIT not in forms
    answer = secretary.browser.post(SUBMIT, data=forms[f"{MINUTES}/carry"])
    reasons = (text("vi", key) for key in ("minutes.not_over", "minutes.nothing_corrected"))
    assert (answer.status_code, any(reason in answer.text for reason in reasons)) == (400, True)


def locked_and_returned(secretary, late, papers):
    page(late)
    secretary.follow(write(secretary, "venue", "Địa điểm: Nhà khách."))
    late.fill_in(SUBMIT)
    assert "vừa thay đổi" in late.refusal()
    page(late)
    late.fill_in(SUBMIT, chair="A2")
    assert "Lý do ký thay" in late.refusal()
    page(late, f"{MINUTES}?line=venue")
    assert "In để ký" in submit(secretary, papers, recipients="Chính phủ\nLưu: VT")
    assert [one.person for one in rows(papers, signers)] == ["S1", "A1"]
    assert "biên bản ghi “Địa điểm: Nhà khách.”. Lý do: “Ghi theo ý”" in page(secretary)
    late.fill_in(f"{MINUTES}?change", text="Muộn", reason="Muộn", act="change")
    assert "không sửa được" in late.refusal()
    with change(papers.office, THE_HUB, machine_time()) as tx:
        operations.give_back(tx, 1, "Thiếu tên khách")
    assert "Thiếu tên khách" in page(secretary)
    assert 'value="A1" selected' in " ".join(secretary.page.split())
    assert "Sửa và trình lại" in page(secretary, "/office")


def corrected(secretary, papers):
    def valid():
        account = account_in(papers.settings, papers.office, 1)
        return [one.text for one in final_paragraphs(papers.settings, papers.office, 1, account)]

    assert_cannot_submit(secretary)
    secretary.follow(write(secretary, "venue", "Địa điểm: Nhà hát."))
    assert "Địa điểm: Nhà khách." in valid()
    submit(secretary, papers)
    issue_last(papers)
    assert "Địa điểm: Nhà hát." in valid()
    assert [one.notation for one in rows(papers, outgoing)] == ["", "01/BB-HĐND", "02/BB-HĐND"]
    files = minutes_files(papers.settings, papers.office, 1)
    told = words_of(files["bien-ban-dinh-chinh-1.docx"])
    assert "Đã ghi: “Địa điểm: Nhà khách.” Nay sửa lại là: “Địa điểm: Nhà hát.”" in told
    assert "Nhà hát" not in words_of(files["bien-ban.docx"])


def carried(office, secretary, papers):
    office.hub.stop()
    office.opens(replace(council(), session=Session(name="Kỳ họp thứ 32", council="HĐND tỉnh")))
    assert "vào kỳ họp sau" in page(secretary, "/office")
    for _ in range(2):
        page(secretary)
        secretary.follow(secretary.send(f"{MINUTES}/carry"))
    meeting = office.meeting(2)
    first, second = (meeting.items[one] for one in meeting.agenda[:2])
    assert (first.title, second.title) == ("Thông qua Biên bản Kỳ họp thứ 31", "Khai mạc")
    assert [(one.session, one.item) for one in rows(papers, documents)] == [(2, first.id)] * 2
    assert rows(papers, renditions)[0].source == rows(papers, outgoing)[1].pdf


def test_closed_sittings_and_secrets_stay_out(office, papers, capsys):
    secretary, clerk = secretary_of(office, WHOLE_DAY), office.visitor("C1")
    assert BEHIND_DOORS not in page(secretary)
    assert BEHIND_DOORS in page(secretary, CLOSED)
    assert "Mức hỗ trợ" not in secretary.text()
    assert {clerk.open(f"{CLOSED}{one}").status_code for one in ("", "/file", "/word")} == {403}
    secretary.follow(write(secretary, "venue", "Địa điểm: HAMNGAM.", path=CLOSED))
    assert "HAMNGAM" not in page(clerk)
    assert "HỌP KÍN" in read_pdf(secretary.open(f"{CLOSED}/file?pdf").content)
    file = secretary.open(f"{CLOSED}/file").content
    assert len(office.audited(AuditAction.EXPORTED)) == 2
    page(secretary, WORD)
    secretary.hand_in(WORD, "a.docx", file)
    assert "của một văn bản khác" in secretary.refusal()
    with papers.change() as tx:
        enqueue_stored(tx.connection, minutes.EDIT, {"session": 1})
    until_worked(papers)
    assert "làm rõ nguồn vốn" in page(clerk)
    marked_secret_later(secretary, clerk, papers)
    drafted_by_command(office, capsys)


def drafted_by_command(office, capsys):
    out = office.hub.data / "out"
    assert main(["minutes", "1", "--data", str(office.hub.data), "--out", str(out), "--json"]) == 0
    told = read_pdf((out / "bien-ban-du-thao.pdf").read_bytes())
    assert "DỰ THẢO" in told
    assert not any(words in told for words in (BEHIND_DOORS, "HAMNGAM", "KHODAN", "Mức hỗ trợ"))
    assert '"session":1' in capsys.readouterr().out


def marked_secret_later(secretary, clerk, papers):
    speech = key_of(clerk, "speech:")
    secretary.follow(write(secretary, speech, "KHODAN một", reason="KHODAN"))
    secretary.follow(write(secretary, speech, "KHODAN hai"))
    submit(secretary, papers)
    pdf = rows(papers, outgoing)[0].pdf
    page(clerk, at := f"{ONE}/documents/items/2/paper")
    clerk.follow(clerk.fill_in(at))
    until_worked(papers)
    assert "Bản trình ký đã bị xóa" in page(secretary)
    data = papers.settings.data_dir
    assert not any(b"KHODAN" in file.read_bytes() for file in data.glob("office*"))
    assert not list(papers.settings.files_dir.rglob(pdf))
    verify_tables(papers.office, data)
    page(secretary, f"{MINUTES}?line=item:2")
    assert 'name="text"' not in secretary.page


def test_the_minutes_are_not_called_complete_for_a_finished_agenda(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    taken = tuple(item for item in council().items if item.id in ("2", "5"))
    secretary = office.opens(replace(council(), items=taken), *WHOLE_DAY).visitor("S1")
    secretary.follow(write(secretary, "presidium", "", "delete"))
    assert "Biên bản đủ" not in page(secretary)
    assert "đã được kết thúc hoặc rút khỏi chương trình" in secretary.text()
