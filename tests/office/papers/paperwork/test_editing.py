"""Title, recipients, signer and body of a paper are changed before it is signed."""

import json
from datetime import date

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate, with_role
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.forms.safety import SENDING
from office.kit.rights.tables import suspension, unit
from office.papers.outgoing.tables import signers
from office.papers.paperwork.drafts import FACTS_HERE
from office.papers.paperwork.recipients import named_bodies
from office.papers.paperwork.tables import texts
from office.text.official.document import Official, Signer
from office.text.official.files import official_docx
from office.text.official.prose import blocks_of
from tests.hub.auth.hall import THE_HUB
from tests.hub.web.guests import forms_of
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.supervision.helpers import said
from tests.office.papers.paperwork.corrections_helpers import begin
from tests.office.papers.paperwork.editing_helpers import finished_in_word
from tests.office.papers.paperwork.in_word import (
    answer,
    preview,
    questions,
    take,
    upload,
    without_marks,
)
from tests.office.papers.paperwork.issuing import issue_paper, last_edition, submit_paper
from tests.office.papers.paperwork.pages_helpers import PATH, SUBJECT
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.slow


def test_title_and_recipients_are_edited_and_the_rest_follows_the_record(backoffice, record):
    clerk = backoffice.clerk
    clerk.open(f"{PATH}/text")
    typed = "- Sở Y tế;\n\n- Sở Y tế\nLưu: VT, CTHĐ."
    assert clerk.fill_in(f"{PATH}/text", title="Kết quả biểu quyết", recipients=typed).is_redirect
    record.draft = replace(record.draft, text="Lời mới.")
    edition = submit_paper(backoffice, SUBJECT)
    assert (edition.title, edition.recipients) == (
        "kết quả biểu quyết",
        ("Sở Y tế", "Lưu: VT, CTHĐ"),
    )
    assert "Lời mới" in read_pdf(clerk.open(f"{PATH}/file").content)


def test_fields_that_a_form_did_not_send_keep_their_values(backoffice, record):
    clerk = backoffice.clerk
    sent = forms_of(clerk.open(f"{PATH}/text").text)[f"{PATH}/text"]
    sent = {
        name: value for name, value in sent.items() if not name.endswith(("title", "recipients"))
    }
    sent["text"] = f"Mở đầu.\n{FACTS_HERE}\nKết thúc."
    clerk.browser.post(f"{PATH}/text", data=sent, headers={"origin": clerk.origin})
    assert "Kết quả lấy ý kiến Mở đầu. Có 3 phiếu tán thành. Kết thúc." in said(clerk, PATH)


def test_a_body_that_the_text_names_is_proposed_once(backoffice, record):
    clerk, health = backoffice.clerk, Workshop(backoffice).health.body
    record.draft = replace(record.draft, text=f"Giao {health} và Ủy ban nhân dân tỉnh thực hiện.")
    assert f"chưa có trong nơi nhận: {health}; UBND tỉnh." in said(clerk, PATH)
    clerk.fill_in(f"{PATH}/recipients")
    assert "chưa có trong nơi nhận" not in said(clerk, PATH)
    assert submit_paper(backoffice, SUBJECT).recipients == (health, "UBND tỉnh", "Lưu: VT")


@pytest.mark.parametrize(
    ("words", "bodies"),
    [
        ("UBND thành phố tổ chức thực hiện", ["Ủy ban nhân dân thành phố Huế"]),
        ("Phê chuẩn Chủ tịch Hội đồng nhân dân xã Tân Phú khóa I", ["HĐND xã Tân Phú"]),
        ("Giao UBND phường 5, UBND xã Ea Kar", ["UBND phường 5", "UBND xã Ea Kar"]),
        ("Giao sở tài chính.\nHĐND xã giám sát", ["Sở Tài chính"]),
        ("Giao Sở Y tế báo cáo HĐND thành phố", []),
    ],
)
def test_the_bodies_in_a_text_are_found(backoffice, words, bodies):
    shop = Workshop(backoffice)
    with shop.change() as tx:
        for kind, name in (
            ("peoples_committee", "Ủy ban nhân dân thành phố Huế"),
            ("department", "Sở Tài chính"),
        ):
            tx.connection.execute(unit.insert().values(kind=kind, name=name, **derived(name)))
        assert named_bodies(tx.connection, words, shop.today, ["Sở Y tế"]) == bodies


def derived(name):
    return derived_values(unit, {"name": name, "first_day": None})


def test_a_word_file_is_previewed_and_a_changed_figure_is_settled_before_signing(
    backoffice, record
):
    clerk = backoffice.clerk
    record.draft = replace(record.draft, recipients=("Sở Y tế",))
    changes = {"Có 3": "Có 4", "Đề nghị": "Yêu cầu", "Sở Y tế": "Sở Nội vụ", "lấy ý kiến": "họp"}
    preview(clerk, PATH, finished_in_word(clerk, PATH, changes))
    assert clerk.text().count(text("vi", "paperwork.will_be_asked")) == 1
    assert backoffice.rows(texts, "upload") == []
    clerk.follow(take(clerk, PATH))
    [(question, choices)] = questions(clerk).values()
    assert "Hồ sơ: Có 3 phiếu tán thành. Văn bản: Có 4 phiếu tán thành." in question
    assert choices == ["record"]
    clerk.fill_in(f"{PATH}/submit")
    assert clerk.refusal() == text("vi", "paperwork.unsettled")

    clerk.follow(answer(clerk, PATH, "record"))
    edition = submit_paper(backoffice, SUBJECT)
    assert (edition.title, edition.recipients) == ("kết quả họp", ("Sở Nội vụ", "Lưu: VT"))
    assert "Có 3 phiếu tán thành. Yêu cầu <b>thực hiện" in " ".join(
        read_pdf(clerk.open(f"{PATH}/file").content).split()
    )
    assert text("vi", "paperwork.sign_reworded", count=4) in said(clerk, PATH)


def test_the_page_says_the_words_are_the_same_only_while_they_are(backoffice, record):
    clerk, same = backoffice.clerk, text("vi", "paperwork.same_words")
    assert same not in upload(clerk, PATH, finished_in_word(clerk, PATH, {"Đề nghị": "Xin"}))
    assert same in upload(clerk, PATH, finished_in_word(clerk, PATH, {"Xin": "Đề nghị"}))


def test_lines_that_word_left_alone_follow_the_record(backoffice, record):
    clerk = backoffice.clerk
    upload(clerk, PATH, finished_in_word(clerk, PATH, {"Đề nghị": "Yêu cầu"}))
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    assert "Có 2 phiếu tán thành. Yêu cầu" in said(clerk, PATH)
    assert questions(clerk) == {}


def test_an_older_file_keeps_a_colleagues_edit_and_asks_about_a_clash(backoffice, record):
    clerk = backoffice.clerk
    record.draft = replace(record.draft, text="Mở đầu bằng lời chào.\nKết thúc ở đây.")
    file = finished_in_word(clerk, PATH, {"Mở đầu": "Bắt đầu", "ở đây": "tại đây"})
    clerk.open(f"{PATH}/text")
    typed = "Mở đầu bằng lời chào.\nÝ của thư ký.\nKết thúc ở chỗ này."
    clerk.fill_in(f"{PATH}/text", text=typed, title="Tên mới")
    preview(clerk, PATH, file)
    take(clerk, PATH)
    assert clerk.refusal() == text("vi", "paperwork.clash_open")
    clerk.follow(take(clerk, PATH, clashes="here"))
    expected = (
        "Tên mới Có 3 phiếu tán thành. Bắt đầu bằng lời chào. Ý của thư ký. Kết thúc ở chỗ này."
    )
    assert expected in clerk.text()


def test_a_preview_that_the_paper_has_overtaken_stores_nothing(backoffice, record):
    clerk = backoffice.clerk
    preview(clerk, PATH, finished_in_word(clerk, PATH, {"Đề nghị": "Yêu cầu"}))
    record.draft = replace(record.draft, text="Đề nghị làm ngay.")
    take(clerk, PATH)
    assert clerk.refusal() == text("vi", "paperwork.changed_since_preview")
    assert backoffice.rows(texts, "upload") == []


@pytest.mark.parametrize(("kind", "origin"), [("THÔNG BÁO", "another"), ("KẾ HOẠCH", "")])
def test_another_papers_file_is_refused(backoffice, record, kind, origin):
    signers = (Signer("chair", "CHỦ TỊCH", "Lê An"),)
    other = Official(kind=kind, title="Khác", council="HĐND", blocks=blocks_of("Có 3 phiếu."))
    preview(backoffice.clerk, PATH, official_docx(replace(other, origin=origin, signers=signers)))
    assert backoffice.clerk.refusal() == text("vi", "paperwork.file_foreign")


def test_a_file_without_marks_takes_nothing_unasked(backoffice, record):
    clerk = backoffice.clerk
    preview(clerk, PATH, without_marks(finished_in_word(clerk, PATH, {"Đề nghị": "Yêu cầu"})))
    take(clerk, PATH)
    assert clerk.refusal() == text("vi", "paperwork.none_ticked")
    clerk.follow(take(clerk, PATH, all="1"))
    assert "Yêu cầu" in clerk.text()


def test_voted_words_need_a_reason_that_the_signer_sees_and_keep_their_person(backoffice, record):
    clerk, voted = backoffice.clerk, "Điều 1. Cử ông Lê Văn Tài.\nĐiều 2. Hiệu lực từ 01/02/2027."
    record.draft = replace(record.draft, text=voted, voted=voted)
    clerk.open(f"{PATH}/text")
    clerk.follow(
        clerk.fill_in(f"{PATH}/text", text=voted.replace("Tài", "Tú").replace("/02", "/03"))
    )
    assert [choices for _, choices in questions(clerk).values()] == [["record"], ["record", "keep"]]
    answer(clerk, PATH, "keep", "record")
    assert clerk.refusal() == text("vi", "paperwork.reason_needed")
    clerk.follow(answer(clerk, PATH, "keep", "record", reason="Ghi nhầm tháng"))
    submit_paper(backoffice, SUBJECT)
    page = said(clerk, PATH)
    assert "Cử ông Lê Văn Tài. Điều 2. Hiệu lực từ 01/03/2027" in page
    assert text("vi", "paperwork.sign_voted", reason="Ghi nhầm tháng") in page


def test_a_kept_line_is_asked_about_again_once_it_changes(backoffice, record):
    clerk = backoffice.clerk
    for body in ("Sở Y tế", "Sở Nội vụ"):
        clerk.open(f"{PATH}/text")
        clerk.follow(clerk.fill_in(f"{PATH}/text", text=f"Giao {body} rà soát."))
        assert len(questions(clerk)) == 1
        clerk.follow(answer(clerk, PATH, "keep"))
        assert questions(clerk) == {}


def test_discarding_undoes_all_that_the_files_changed(backoffice, record):
    clerk = backoffice.clerk
    clerk.open(f"{PATH}/text")
    clerk.fill_in(f"{PATH}/text", title="Kết quả biểu quyết")
    for changes in ({"biểu quyết": "họp", "Lưu: VT": "Sở Nội vụ"}, {"Kết quả họp": "Tệp khác"}):
        upload(clerk, PATH, finished_in_word(clerk, PATH, changes | {"Có 3": "Có 4"}))
    assert "Tệp khác Có 4 phiếu" in said(clerk, PATH)
    sent = forms_of(clerk.page)[f"{PATH}/word"] | {"discard": "1"}
    clerk.browser.post(f"{PATH}/word", data=sent, headers={"origin": clerk.origin})
    assert "Kết quả biểu quyết Có 3 phiếu" in said(clerk, PATH)
    assert submit_paper(backoffice, SUBJECT).recipients == ("Lưu: VT",)


def test_a_file_that_is_no_word_file_changes_nothing(backoffice, record):
    clerk = backoffice.clerk
    assert preview(clerk, PATH, b"%PDF-1.4").status_code == 400
    assert clerk.refusal() == text("vi", "official.not_word")
    assert "Có 3 phiếu tán thành. Đề nghị" in said(clerk, PATH)


def test_somebody_else_signs_for_the_head_in_ink(backoffice, record):
    clerk = backoffice.clerk
    record.draft = replace(record.draft, signers=(Signer("chair", "TỔ TRƯỞNG", "Lê Văn Tổ"),))
    clerk.open(PATH)
    clerk.fill_in(f"{PATH}/submit", signer="Lê Văn Tổ", other_signer="trần thị thay")
    assert last_edition(backoffice, SUBJECT).signer == "Trần Thị Thay"


TEAM = "TM. ĐOÀN GIÁM SÁT"
HEADS = (
    Signer("chair", "TỔ TRƯỞNG", "Lê Tổ"),
    Signer("chair", f"{TEAM}\nTRƯỞNG ĐOÀN", "Lê Đoàn"),
)


@pytest.mark.parametrize(
    ("typed", "capacity", "name"),
    [
        (("Lê Đoàn", "", ""), f"{TEAM}\nTRƯỞNG ĐOÀN", "Lê Đoàn"),
        (("Lê Đoàn", "Hồ An", None), TEAM, "Hồ An"),
        (("Lê Đoàn", "Hồ An", "Thành viên"), f"{TEAM}\nTHÀNH VIÊN", "Hồ An"),
        (("Lê Tổ", "Hồ An", ""), "KT. TỔ TRƯỞNG", "Hồ An"),
        (
            ("Phó Chánh văn phòng Lê Tám", None, "CHÁNH VĂN PHÒNG"),
            "KT. CHÁNH VĂN PHÒNG\nPHÓ CHÁNH VĂN PHÒNG",
            "Lê Tám",
        ),
    ],
)
def test_a_signer_gets_no_invented_post_and_stays_chosen(backoffice, record, typed, capacity, name):
    clerk, has_heads = backoffice.clerk, typed[1] is not None
    record.draft = replace(record.draft, issuer="office", signers=HEADS * has_heads)
    clerk.open(PATH)
    fields = dict(zip(("signer", "other_signer", "signer_post"), typed, strict=True))
    assert clerk.fill_in(f"{PATH}/submit", **fields).is_redirect
    clerk.open(PATH)
    clerk.fill_in(f"{PATH}/take-back")
    assert name in read_pdf(clerk.open(f"{PATH}/file").content)
    clerk.open(PATH)
    assert clerk.fill_in(f"{PATH}/submit").is_redirect
    assert backoffice.rows(signers, "capacity", "name") == [(capacity, name)] * 2


def test_a_correction_proposes_the_signer_of_the_corrected_paper(backoffice, record):
    record.draft = replace(record.draft, signers=HEADS[1:])
    issue_paper(backoffice, SUBJECT)
    record.draft = replace(record.draft, signers=HEADS)
    assert submit_paper(backoffice, begin(backoffice, SUBJECT)).signer == "Lê Đoàn"


def test_semicolons_part_recipients_and_a_title_does_not_repeat_its_type(backoffice, record):
    clerk = backoffice.clerk
    clerk.open(f"{PATH}/text")
    typed = "Tỉnh ủy (b/c; lưu); UBND tỉnh; Lưu: VT; TH."
    clerk.fill_in(f"{PATH}/text", title="Thông báo số liệu tháng 5", recipients=typed)
    edition = submit_paper(backoffice, SUBJECT)
    assert edition.recipients == ("Tỉnh ủy (b/c; lưu)", "UBND tỉnh", "Lưu: VT, TH")
    assert edition.title == "số liệu tháng 5"


def test_a_text_that_a_colleagues_word_version_has_overtaken_is_not_dropped(backoffice, record):
    clerk = backoffice.clerk
    editor = clerk.open(f"{PATH}/text").text
    upload(clerk, PATH, finished_in_word(clerk, PATH, {"Đề nghị": "Yêu cầu"}))
    clerk.page = editor
    sending = json.dumps({"id": "a" * 32, "opened": 0, "typed": ["text"], "page": f"{PATH}/text"})
    typed = {"text": "Hồ sơ lưu tại Văn phòng.", SENDING: sending}
    assert clerk.fill_in(f"{PATH}/text", **typed).is_error
    assert text("vi", "paperwork.in_word_meanwhile") in clerk.text()
    assert "Hồ sơ lưu tại Văn phòng" in clerk.text()


def test_the_deputy_of_a_suspended_head_signs_only_with_a_reason(backoffice, record):
    clerk, first_day = backoffice.clerk, date(2026, 4, 1)
    leaders = [
        with_role(Delegate(person=id, name=name), role, {})
        for id, name, role in (("A1", "Lý An", "chair"), ("A2", "Hồ Lực", "vice_chair"))
    ]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        save_list(tx, begin_term(tx, "XIX", "2026-2031", first_day), first_day, leaders)
    assert "substitute_reason" not in clerk.open(PATH).text
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.insert(suspension, person="A1", first_day=first_day, paper="01/QĐ", end_paper="")
    clerk.open(PATH)
    assert clerk.fill_in(f"{PATH}/submit").status_code == 400
    assert clerk.refusal() == text("vi", "paperwork.substitute_needs_reason")
    assert clerk.fill_in(f"{PATH}/submit", substitute_reason="Chủ tịch bị đình chỉ").is_redirect
    assert "KT. CHỦ TỊCH" in backoffice.rows(signers, "capacity", "name")[0][0]
    assert "Lý do: “Chủ tịch bị đình chỉ”" in said(clerk, PATH)
