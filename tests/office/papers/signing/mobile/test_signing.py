"""Papers are signed and sealed on the phone."""

import re

import pytest

from db.engine import write
from hub.auth import keys
from hub.catalogue import text
from hub.clock import localtime
from office.administration.admin.connections import declared_connections
from office.kit.changes import change
from office.kit.notices.tables import notice
from office.kit.stored_settings.store import current_settings, read_rows, save
from office.papers.outgoing.operations import add_signatures, give_back, issue, number_on_paper
from office.papers.outgoing.series import next_number
from office.papers.signing.mobile.store import PATH
from office.papers.signing.mobile.tables import accounts, batches, items
from office.papers.signing.verification import check_pdf
from tests.hub.auth.hall import THE_HUB
from tests.hub.web.guests import where
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SIGN, shown, with_file
from tests.office.papers.signing.mobile.phone import CITIZEN, TAX_CODE
from tests.office.papers.signing.others import others_accept

pytestmark = pytest.mark.slow
only_once = pytest.mark.parametrize("office_url", [""])
both = pytest.mark.parametrize("name", ["smartca", "mysign"])


def send_back(bureau, paper):
    with change(bureau.office, THE_HUB, bureau.house.now) as tx:
        give_back(tx, paper, "Sửa")


@only_once
@both
@pytest.mark.parametrize("count", [2, pytest.param(30, marks=pytest.mark.long)])
@pytest.mark.timeout(240)
def test_one_confirmation_signs_all_and_three_seal_them(phone, bureau, service, count, tmp_path):
    papers = [bureau.submit(CHAIR) for _ in range(count)]
    page = phone.start()
    assert all(f"Trên điện thoại: {label}" in page for label in service.last.signatures)
    assert "trên điện thoại và xác nhận" in phone.tick()
    assert f"Đã ký {count}/{count}" in phone.confirm()
    assert service.sizes == [count]
    assert "Lần xác nhận 1/3" in phone.start(ISSUE)
    assert "Lần xác nhận 2/3" in phone.confirm()
    assert "Lần xác nhận 3/3" in phone.confirm()
    assert f"Đã ban hành {count}/{count}" in phone.confirm()
    assert service.sizes == [count] * 4
    assert [bureau.row(paper).number for paper in papers] == list(range(1, count + 1))
    assert check_pdf(bureau.pdf(papers[0]), bureau.settings).verdict == "valid"
    (tmp_path / "last.pdf").write_bytes(bureau.pdf(papers[-1]))
    others_accept(tmp_path / "last.pdf", bureau.authority, 4)


@pytest.mark.both_databases
def test_each_bad_paper_is_refused_alone(phone, bureau, service):
    early, late, wrong, missing, good = (bureau.submit(CHAIR) for _ in range(5))
    bureau.chair.open(SIGN)
    editions = shown(bureau.chair)
    send_back(bureau, early)
    phone.start(paper=editions)
    assert service.sizes == [4]
    send_back(bureau, late)
    labels = list(service.last.signatures)
    service.last.signatures[labels[1]] = bytes(256)
    del service.last.signatures[labels[2]]
    assert "Đã ký" not in phone.confirm()  # the missing one may still come
    page = phone.tick()
    assert ("Đã ký 1/5" in page, page.count("đã thay đổi")) == (True, 2)
    reasons = [error and error["reason"] for (error,) in bureau.house.rows(items, "error")]
    assert reasons[2:] == ["signing.wrong_signature", "mobile.no_signature", None]
    assert [bureau.row(paper).state for paper in (wrong, missing, good)] == [
        "signing",
        "signing",
        "signed",
    ]
    assert ("mobile.notice_unsigned", {"count": 4}) in bureau.house.rows(notice, "key", "facts")
    assert set(bureau.house.rows(items, "progress") + bureau.house.rows(batches, "signer")) == {
        (None,)
    }


@only_once
@pytest.mark.parametrize("name", ["mysign"])
def test_multisign_limits_one_confirmation(phone, bureau, service):
    service.multisign = 2
    for _ in range(3):
        bureau.submit(CHAIR)
    assert "Lần xác nhận 1/2" in phone.start()
    assert "Lần xác nhận 2/2" in phone.confirm()
    service.last.status = 4002
    assert "Đã ký 2/3" in phone.tick()
    assert "bị từ chối trên điện thoại" in bureau.chair.refusal()
    assert service.sizes == [2, 1]


@only_once
@pytest.mark.long
def test_numbers_have_no_gap_when_the_plan_changes(phone, bureau, service):
    first, returned, last = (bureau.submit() for _ in range(3))
    phone.start(ISSUE)
    other = bureau.submit()
    with change(bureau.office, THE_HUB, bureau.house.now) as tx:
        issue(tx, other, next_number(tx.connection, "minutes", localtime(tx.now).date()), None)
    assert "sẽ hỏi lại" in phone.confirm()
    phone.confirm()
    assert "Lần xác nhận 4/4" in phone.confirm()
    send_back(bureau, returned)
    for _ in range(4):
        phone.confirm()
    assert [bureau.row(paper).number for paper in (other, first, returned, last)] == [1, 2, None, 3]
    assert service.sizes == [3, 3, 3, 3, 1, 1, 1]
    assert check_pdf(bureau.pdf(last), bureau.settings).verdict == "valid"


@only_once
def test_a_paper_that_has_its_number_keeps_it_in_a_batch(phone, bureau):
    numbered, other = bureau.submit(), bureau.submit()
    with change(bureau.office, THE_HUB, bureau.house.now) as tx:
        first = next_number(tx.connection, "minutes", localtime(tx.now).date())
        number_on_paper(tx, numbered, first)
        add_signatures(tx, numbered, [], *[bureau.row(numbered).pdf] * 2)
    phone.start(ISSUE)
    for _ in range(3):
        phone.confirm()
    rows = map(bureau.row, (numbered, other))
    assert [(row.state, row.number) for row in rows] == [("issued", 1), ("issued", 2)]


@only_once
def test_only_the_signer_finds_and_stops_a_batch(phone, bureau, service):
    paper = bureau.submit(CHAIR)
    phone.start()
    assert where(phone.press()) == phone.path
    for path in ("/office", "/office/signing", PATH):
        bureau.chair.open(path)
        assert f'href="{phone.path}"' in bureau.chair.page
    assert bureau.clerk.open(phone.path).status_code == 404
    assert text("vi", "doors.no_page") in bureau.clerk.text()
    bureau.submit(CHAIR)
    phone.press()
    assert "chưa xong" in bureau.chair.refusal()
    phone.tick()
    bureau.chair.send(phone.path)
    assert "Đã dừng chờ" in phone.confirm()
    assert (service.sizes, bureau.row(paper).state) == ([1], "signing")


@only_once
@both
def test_an_account_is_linked_only_with_the_holders_certificate(phone, bureau, name):
    clerk = bureau.clerk
    clerk.open(PATH)
    for user, said in (("", "Hãy nhập"), ("999", "không nhận tài khoản"), (CITIZEN, "mang tên")):
        clerk.fill_in(PATH, seal="council", phone_service=name, phone_user=user)
        assert said in clerk.refusal()
        assert CHAIR.name not in clerk.page
    clerk.follow(clerk.fill_in(PATH, phone_user=" 2900 123456 "))
    assert bureau.house.rows(accounts, "seal", "service") == [("council", name)]
    assert text("vi", "mobile.account_is", service="", end="456") in clerk.text()
    assert TAX_CODE not in clerk.page
    bureau.chair.open(PATH)
    bureau.chair.fill_in(PATH, unlink="1")
    bureau.submit()
    clerk.open(ISSUE)
    assert 'value="phone" checked' in clerk.page
    clerk.open(PATH)
    clerk.fill_in(f"{PATH}?unlink", unlink="1")
    assert not bureau.house.rows(accounts, "id")


@only_once
def test_a_certificate_removed_meanwhile_signs_nothing(phone, bureau, authority):
    bureau.submit(CHAIR)
    with_file(bureau.chair, SIGN, authority.file("chair"))
    bureau.submit(CHAIR)
    phone.start()
    bureau.clerk.open("/office/signing/certificates")
    bureau.clerk.send("/office/signing/certificates", act="remove")
    assert "Đã ký 0/1" in phone.confirm()
    assert "gỡ chứng thư số" in bureau.chair.refusal()


@only_once
def test_the_citizen_number_is_encrypted_and_outlasts_a_new_key(phone, bureau):
    bureau.submit(CHAIR)
    phone.start()
    stored = repr([bureau.house.rows(accounts, "user_id"), bureau.house.rows(batches, "signer")])
    assert CITIZEN not in stored
    assert CITIZEN.encode().hex() not in stored
    keys.write_private(bureau.settings.keys_dir / keys.FILE, bytes(range(32)))
    assert "Đã ký 1/1" in phone.confirm()
    declared_connections()["smartca"].test(bureau.office, bureau.settings)


@only_once
def test_after_a_lost_key_the_signer_enters_the_account_again(phone, bureau, monkeypatch):
    bureau.submit(CHAIR)
    phone.start()
    monkeypatch.setenv(keys.VARIABLE, "ab" * 32)
    assert text("vi", "mobile.key_lost") in phone.confirm()
    bureau.chair.open(SIGN)
    assert 'name="phone_user"' in bureau.chair.page
    phone.start()
    assert "Đã ký 1/1" in phone.confirm()


@only_once
def test_a_second_try_ticks_only_the_papers_that_were_chosen(phone, bureau):
    def ticked():
        return re.findall(r'name="paper"\s+value="([^"]+)"\s+checked', chair.page)

    chair = bureau.chair
    bureau.submit(CHAIR)
    bureau.submit(CHAIR)
    chair.open(SIGN)
    _, chosen = ticked()
    for way in ("phone", "file"):
        phone.press(way=way, paper=[chosen], phone_user="?")
        assert ticked() == [chosen]
    phone.start(paper=[chosen])
    chair.follow(chair.send(phone.path))
    chair.open(re.search(rf'href="({SIGN}[^"]*)"', chair.page)[1])
    assert ticked() == [chosen]


@only_once
@both
def test_the_account_to_test_with_is_encrypted(bureau, name):
    setting = f"signing_{name}_test_user"
    with write(bureau.office) as connection:
        save(connection, bureau.settings, {setting: CITIZEN})
        assert CITIZEN not in read_rows(connection)[setting]
    assert getattr(current_settings(bureau.office, bureau.settings), setting) == CITIZEN
