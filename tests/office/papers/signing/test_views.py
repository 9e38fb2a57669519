"""A paper goes from the secretary through the chair to the clerk, by the pages."""

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.people import Role
from office.kit.changes import change
from office.kit.notices.tables import notice
from office.papers.outgoing.operations import annul, issue
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import withheld
from office.papers.signing.verification import check_pdf
from tests.hub.auth.hall import ADMIN, HA
from tests.hub.web.guests import where
from tests.office.papers.signing.authority import PASSWORD
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SECRETARY, SIGN, shown, with_file
from tests.office.papers.signing.papers import submitted
from tests.office.secretariat import read_pdf

only_once = pytest.mark.parametrize("office_url", [""])


def notices(bureau) -> list[tuple[str, str]]:
    with bureau.office.connect() as connection:
        found = connection.execute(select(notice).order_by(notice.c.id))
        return [(row.person, row.key.removeprefix("signing.notice_")) for row in found]


def is_kept(folder, *secrets: bytes) -> bool:
    kept = b"".join(file.read_bytes() for file in folder.rglob("*") if file.is_file())
    return any(one in kept for one in secrets)


@pytest.mark.slow
def test_signed_in_order_and_issued_without_keeping_a_key(bureau, authority, tmp_path, caplog):
    paper, files = bureau.submit(SECRETARY, CHAIR), {}
    path, only = f"/office/signing/{paper}", f"?paper={paper}"
    bureau.chair.open(path)
    assert "Chờ Trần Thị Thư ký" in bureau.chair.text()
    assert where(bureau.chair.open(SIGN + only)) == where(bureau.clerk.open(ISSUE))
    for name, step in (("secretary", SIGN), ("chair", SIGN), ("seal", ISSUE)):
        visitor, files[name] = getattr(bureau, name, bureau.clerk), authority.file(name)
        visitor.open("/office")
        assert f'href="{path}"' in visitor.page
        visitor.open(path)
        assert f'href="{step}{only}"' in visitor.page
        assert visitor.follow(with_file(visitor, step + only, files[name])) == path
    assert "số 01/BB-HĐND" in bureau.clerk.text()
    assert "THỬ NGHIỆM" not in bureau.clerk.text()
    assert notices(bureau) == [(SECRETARY.person, "turn"), (HA, "turn")]
    pdf = bureau.chair.browser.get(f"{path}/pdf").content
    assert check_pdf(pdf, bureau.settings).verdict == "valid"
    assert bureau.chair.browser.get(f"{path}/page").content.startswith(b"\x89PNG")
    assert not is_kept(tmp_path, PASSWORD.encode(), *(file[-99:] for file in files.values()))
    assert PASSWORD not in caplog.text


@pytest.mark.slow
@only_once
def test_nobody_signs_for_another_or_what_they_were_not_shown(bureau, authority):
    paper, chair, secretary = bureau.submit(SECRETARY, CHAIR), bureau.chair, bureau.secretary
    bureau.submit(CHAIR)
    first = f"{paper}:{bureau.row(paper).pdf}"
    with_file(chair, SIGN, authority.file("secretary"), paper=first)
    assert "Chưa đến lượt" in chair.refusal()
    for content, fields, said in (
        (authority.file("chair"), {}, "Chứng thư số này của “Nguyễn Văn A1”"),
        (authority.file("secretary"), {"password": "sai"}, "sai mật khẩu"),
        (b"", {}, "Hãy chọn tệp chứng thư số"),
        (b"", {"paper": []}, "ít nhất một"),
        (b"", {"way": "trial"}, "thử nghiệm cho kỳ họp thật"),
    ):
        assert with_file(secretary, SIGN, content, **fields).status_code == 400
        assert said in secretary.refusal()
    assert 'value="trial"' not in secretary.page
    with_file(secretary, SIGN, authority.file("secretary"))
    signed_once = bureau.row(paper).pdf
    assert with_file(chair, SIGN, authority.file("chair"), paper=first).status_code == 400
    assert bureau.row(paper).pdf == signed_once != first.partition(":")[2]


@only_once
def test_no_key_is_taken_over_plain_http(bureau, authority):
    bureau.submit(CHAIR)
    bureau.set(origins=(bureau.house.origin, "http://hdnd.example.test"))
    with_file(bureau.chair, SIGN, authority.file("chair"))
    assert "HTTPS" in bureau.chair.refusal()


@pytest.mark.slow
@only_once
def test_all_are_signed_with_one_password_until_one_cannot_be(bureau, authority):
    waiting = [bureau.submit(CHAIR), bureau.submit(CHAIR), bureau.submit(SECRETARY, CHAIR)]
    bureau.submit(type(CHAIR)("chair", "CHỦ TỌA", "Tên Khác", HA))
    bureau.chair.open("/office/signing")
    assert "Ký tất cả" in bureau.chair.text()
    with_file(bureau.chair, SIGN, authority.file("chair"))
    assert "Đã xong 2 văn bản" in bureau.chair.text()
    assert len(shown(bureau.chair)) == 1
    assert [bureau.row(one).state for one in waiting] == ["signed", "signed", "signing"]


@pytest.mark.slow
@only_once
def test_a_number_taken_meanwhile_is_signed_again_with_the_next(bureau, authority):
    paper, rival = bureau.submit(), bureau.submit()
    bureau.set(signing_time_url=authority.time_url)

    def issue_the_rival(_: str) -> None:
        authority.before = lambda _: None
        with change(bureau.office, ActingUser("C2", ""), bureau.house.now) as tx:
            issue(tx, rival, next_number(tx.connection, "minutes", localtime(tx.now).date()), None)

    authority.before = issue_the_rival
    with_file(bureau.clerk, f"{ISSUE}?paper={paper}", authority.file("seal"))
    assert [bureau.row(one).number for one in (rival, paper)] == [1, 2]
    assert "02/BB-HĐND" in (words := read_pdf(bureau.pdf(paper)))
    assert "01/BB" not in words
    kept = [file for file in bureau.settings.files_dir.rglob("*") if file.is_file()]
    assert not any("01/BB" in read_pdf(file.read_bytes()) for file in kept)


@pytest.mark.slow
@only_once
@pytest.mark.parametrize("pinned", [False, True])
def test_a_remote_service_seals_with_one_code(bureau, authority, pinned):
    paper, clerk, authority.pinned = bureau.submit(), bureau.clerk, pinned
    bureau.set(signing_remote_url=authority.url)
    typed = {"way": "remote", "user": "vt", "remote_password": "mk", "pin": "1234", "otp": "77"}
    with_file(clerk, ISSUE, b"", **typed | {"pin": "0"})
    assert "không chấp nhận" in clerk.refusal()
    authority.down = "login"
    with_file(clerk, ISSUE, b"", **typed)
    assert "không trả lời" in clerk.refusal()
    authority.down = ""
    assert with_file(clerk, ISSUE, b"", **typed).status_code == 303
    assert check_pdf(bureau.pdf(paper), bureau.settings).verdict == "valid"
    assert list(authority.grants.values()) == [0] * (3 if pinned else 1)


@pytest.mark.slow
@only_once
def test_a_paper_is_returned_with_a_reason_by_whoever_has_it(bureau):
    paper, chair = bureau.submit(CHAIR), bureau.chair
    path = f"/office/signing/{paper}/return"
    assert bureau.secretary.open(path).status_code == 400
    chair.open(path)
    assert chair.send(path, reason=" ").status_code == 400
    chair.follow(chair.send(path, reason="Thiếu <b>ý kiến</b>"))
    assert "Lý do trả lại: Thiếu <b>ý kiến</b>" in chair.text()
    assert (bureau.row(paper).state, notices(bureau)[-1]) == ("returned", ("S1", "returned"))


@pytest.mark.slow
@only_once
def test_its_author_takes_minutes_back_and_the_other_signer_is_told(bureau, authority):
    paper = bureau.submit(SECRETARY, CHAIR)
    with change(bureau.office, ActingUser("C1", ""), 1) as tx:
        tx.update(outgoing, paper, owner=SECRETARY.person)
    with_file(bureau.secretary, SIGN, authority.file("secretary"))
    bureau.chair.open(page := f"/office/signing/{paper}")
    assert "Trả lại thư ký" in bureau.chair.text()
    with_file(bureau.chair, SIGN, authority.file("chair"))
    before, secretary = len(notices(bureau)), bureau.secretary
    for path in (page, f"{page}/return"):
        secretary.open(path)
        assert ("Rút về để sửa" in secretary.text(), "Trả lại" in secretary.text()) == (True, False)
    secretary.follow(secretary.send(path, reason="Thiếu một ý kiến"))
    assert notices(bureau)[before:] == [(HA, "void")]
    bureau.chair.open(page)
    assert "Thiếu một ý kiến" in bureau.chair.text()


@pytest.mark.both_databases
def test_papers_of_other_sessions_and_state_secrets_stay_hidden(bureau, withdraw_slices):
    bureau.house.roles[HA] = frozenset({Role.PRESIDIUM})
    other = submitted(bureau.office, bureau.settings, SECRETARY, session=7)
    secret = bureau.submit(CHAIR)
    assert bureau.chair.browser.get(f"/office/signing/{secret}/pdf").status_code == 200
    with change(bureau.office, ActingUser("C1", ""), 1) as tx:
        tx.connection.execute(withheld.insert().values(paper=secret))
    for paper in (other, secret, "x"):
        assert bureau.chair.browser.get(f"/office/signing/{paper}/pdf").status_code == 404
    assert bureau.secretary.browser.get(f"/office/signing/{other}/pdf").status_code == 200
    withdraw_slices("office.papers.paperwork")
    assert bureau.chair.browser.get(f"/office/signing/{secret}/pdf").status_code == 404


@pytest.mark.slow
@only_once
def test_each_step_leads_to_the_next_and_leaves_no_unread_notice(bureau, authority):
    first, second, chair = bureau.submit(CHAIR), bureau.submit(CHAIR), bureau.chair
    chair.open(path := f"/office/signing/{first}/return")
    chair.follow(chair.send(path, reason="Thiếu"))
    assert f'class="key gold" href="/office/signing/{second}"' in chair.page
    with_file(chair, SIGN, authority.file("chair"))
    chair.open("/office/signing")
    assert "Không còn văn bản nào chờ ông/bà" in chair.text()
    with bureau.office.connect() as connection:
        assert not connection.execute(select(notice).filter_by(person=HA, read_at=None)).all()


@pytest.mark.slow
@only_once
def test_an_issued_paper_asks_to_be_sent_and_an_annulled_one_is_not_called_valid(bureau, authority):
    paper, clerk = bureau.submit(recipients=("Chính phủ",)), bureau.clerk
    with_file(clerk, ISSUE, authority.file("seal"))
    assert f'class="key gold" href="/office/outgoing/{paper}"' in clerk.open("/office/signing").text
    assert 'class="key gold" form="deliver"' in clerk.open(f"/office/signing/{paper}").text
    with change(bureau.office, ActingUser("C1", ""), bureau.house.now) as tx:
        annul(tx, paper, "Ký nhầm")
    clerk.open(path := "/office/signing/check")
    clerk.hand_in(path, "cũ.pdf", bureau.pdf(paper))
    assert "số 01/BB-HĐND đã bị hủy" in clerk.text()
    assert "Chữ ký hợp lệ" not in clerk.text()


@pytest.mark.slow
@only_once
def test_any_file_is_checked_on_the_page(bureau, once_signed):
    clerk, path = bureau.clerk, "/office/signing/check"
    for content, said in (
        (once_signed, "Chữ ký hợp lệ"),
        (once_signed + b"x", "ĐÃ BỊ SỬA"),
        (b"x", "Tệp bị hỏng"),
        (b"", "Hãy chọn một tệp PDF"),
    ):
        clerk.open(path)
        clerk.hand_in(path, "nghị quyết.pdf", content)
        assert said in clerk.text()
    clerk.open(f"/office/signing/{bureau.submit()}/check")
    assert "không có chữ ký số" in clerk.text()


@pytest.mark.slow
@only_once
def test_ones_picture_goes_into_the_signature_and_only_the_clerk_sets_the_seal(
    bureau, authority, drawing
):
    chair, path = bureau.chair, "/office/signing/pictures"
    for kind, content, status in (
        ("seal", drawing, 400),
        ("hand", b"x", 400),
        ("hand", drawing, 303),
    ):
        chair.open(path)
        assert chair.hand_in(path, "a.png", content, kind=kind).status_code == status
    for has_picture in (True, False):
        paper = bureau.submit(CHAIR)
        with_file(chair, SIGN, authority.file("chair"))
        assert (b"/ImageMask" in bureau.pdf(paper)) is has_picture
        chair.open(path)
        chair.send(path, remove="1")


@pytest.mark.slow
def test_without_a_trusted_authority_the_next_step_is_signing_in_ink(bureau):
    paper = bureau.submit(SECRETARY, CHAIR)
    pages = (f"/office/signing/{paper}", f"/office/outgoing/{paper}")
    advice = "lấy đủ chữ ký rồi cấp số"
    assert not any(advice in bureau.clerk.open(page).text for page in pages)
    bureau.set(signing_roots_at="")
    assert all(advice in bureau.clerk.open(page).text for page in pages)
    assert 'form="ink"' in bureau.clerk.page
    bureau.clerk.send(f"/office/outgoing/{paper}/do/number")
    assert bureau.row(paper).notation == "01/BB-HĐND"


@pytest.mark.slow
@only_once
def test_the_first_seal_asks_where_the_numbers_go_on(bureau, authority):
    paper, clerk = bureau.submit(), bureau.clerk
    assert with_file(clerk, ISSUE, authority.file("seal"), **{"last-minutes": "x"}).is_client_error
    assert 'name="last-minutes" value="x"' in clerk.page
    with_file(clerk, ISSUE, authority.file("seal"), **{"last-minutes": "6"})
    assert "07/BB-HĐND" in read_pdf(bureau.pdf(paper))


@pytest.mark.slow
@only_once
def test_an_owner_who_signs_nothing_is_led_to_the_register(bureau):
    paper, path = bureau.submit(CHAIR), "/office/signing/{}/return"
    with change(bureau.office, ActingUser(ADMIN, ""), 1) as tx:
        tx.update(outgoing, paper, owner=ADMIN)
    bureau.chair.open(path.format(paper))
    bureau.chair.send(path.format(paper), reason="Sai ngày")
    assert bureau.house.rows(notice, "person", "link")[-1] == (ADMIN, f"/office/outgoing/{paper}")
