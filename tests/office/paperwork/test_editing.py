"""Title, recipients, signer and body of a paper are changed before it is signed."""

import io

import docx
import pytest
from msgspec.structs import replace

from hub.catalogue import text
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit
from office.official.document import Signer
from office.outgoing.tables import signers
from office.paperwork.drafts import FACTS_HERE
from office.paperwork.recipients import named_bodies
from tests.hub.web.guests import forms_of
from tests.office.paperwork.issuing import issue_paper, last_edition, submit_paper
from tests.office.paperwork.test_corrections import begin
from tests.office.paperwork.test_pages import PATH, SUBJECT
from tests.office.secretariat import read_pdf
from tests.office.supervision.test_pages import said
from tests.office.tasks.workshop import Workshop

pytestmark = pytest.mark.slow


def finished_in_word(clerk, path, changes):
    file = docx.Document(io.BytesIO(clerk.open(f"{path}/file?as=docx").content))
    for node in file.element.body.xpath(".//w:t"):
        for old, new in changes.items():
            node.text = node.text.replace(old, new)
    file.save(content := io.BytesIO())
    return content.getvalue()


def upload(clerk, path, content):
    sent = forms_of(clerk.open(path).text)[f"{path}/word"]
    sent.pop("discard", None)
    files = {"file": ("van-ban.docx", content)}
    headers = {"origin": clerk.origin}
    return clerk.browser.post(f"{path}/word", data=sent, files=files, headers=headers)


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


def test_the_released_form_with_only_a_text_is_saved(backoffice, record):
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


def test_a_word_file_becomes_the_paper_and_its_signer_sees_a_changed_figure(backoffice, record):
    clerk = backoffice.clerk
    record.draft = replace(record.draft, recipients=("Sở Y tế",))
    changes = {"Có 3": "Có 4", "Đề nghị": "Yêu cầu", "Sở Y tế": "Sở Nội vụ", "lấy ý kiến": "họp"}
    assert upload(clerk, PATH, finished_in_word(clerk, PATH, changes)).is_redirect
    page = said(clerk, PATH)
    assert "Hồ sơ: Có 3 phiếu tán thành Bản từ Word: Có 4 phiếu tán thành" in page
    edition = submit_paper(backoffice, SUBJECT)
    assert (edition.title, edition.recipients) == ("kết quả họp", ("Sở Nội vụ", "Lưu: VT"))
    assert "Yêu cầu <b>thực hiện" in read_pdf(clerk.open(f"{PATH}/file").content)
    assert "Xem chỗ khác nhau" in said(clerk, PATH)

    clerk.fill_in(f"{PATH}/take-back")
    upload(clerk, PATH, finished_in_word(clerk, PATH, {"Có 4": "Có 3"}))
    assert "Mọi số liệu của hồ sơ đều có" in said(clerk, PATH)
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    assert "Hồ sơ: Có 2 phiếu tán thành" in said(clerk, PATH)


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
    answer = upload(clerk, PATH, b"%PDF-1.4")
    assert answer.status_code == 400
    assert text("vi", "official.not_word") in answer.text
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
