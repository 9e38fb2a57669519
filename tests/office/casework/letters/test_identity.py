"""A denouncer is in nothing that is written or shown, but for a recorded look."""

import json
import logging
import re

import pytest

from hub.auth.service import Door
from office.casework.letters.codes import code_of, letter_in
from office.casework.letters.identity import Identities
from office.casework.letters.tables import letters, looks, scans, writers
from office.kit.database.verify import verify_tables
from office.kit.forms.safety import SENDING
from tests.hub.auth.hall import ADMIN, CLERK
from tests.office.casework.letters.counter import (
    PATH,
    WHY,
    WRITER,
    did,
    do,
    permit,
    receive,
    receive_unchecked,
)
from tests.office.casework.letters.identity_helpers import LOOK, NAMING, tells, written
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.registers import desk
from tests.office.papers.registers.desk import fill, read
from tests.office.secretariat import read_pdf

SCAN = ("Tôi là Kiều Thị Xuyến.\n" * 4000).encode()


def attach(clerk, name="Đơn Kiều Thị Xuyến.txt", content=SCAN):
    clerk.open(f"{PATH}/1")
    return clerk.hand_in(f"{PATH}/1/scans", name, content)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_letter_that_becomes_a_denunciation_leaves_nothing_behind(backoffice, caplog):
    caplog.set_level(logging.DEBUG, "office")
    clerk = backoffice.clerk
    receive(clerk, summary=NAMING)
    receive(clerk, earlier="1", relation="repeat")
    for _ in range(2):
        assert attach(clerk).status_code == 303
    assert clerk.browser.get(f"{PATH}/1/scans/1").content == SCAN
    assert "Đơn Kiều Thị Xuyến.txt" in did(clerk, 1, "guide", text=NAMING, signer="Hồ Viết Lực")
    desk.do(clerk, 1, "number")
    for action, typed in ((f"{PATH}/export", {"export": "docx"}), (PATH, {"name": "Của tôi"})):
        assert f'{PATH}/1"' in clerk.open(f"{PATH}?q=Kiều+Thị+Xuyến").text
        assert clerk.fill_in(action, **typed).status_code == 303
    backoffice.work()
    clerk.follow(fill(clerk, f"{PATH}/1/edit", kind="denunciation", neutral="Có sai phạm."))
    assert backoffice.rows(writers, "protected", "marks") == [(True, "")] * 2
    assert len(backoffice.rows(scans, "id")) == 1
    assert_no_page_tells(clerk)
    assert "sai phạm" in written(backoffice)
    assert not tells(written(backoffice) + caplog.text)


def assert_no_page_tells(clerk):
    pages = ("", "/1", "/2", "/1/edit", "/writers/1", "/writers/1/edit", "/1/scans/1")
    others = ("/office", f"{PATH}/1?paper=1", "/office/search?q=sai+phạm", "/office/jobs")
    for page in (*(PATH + it for it in pages), f"{PATH}?show=figures", *others):
        assert not tells(clerk.open(page).text), page
    for page in (f"{PATH}?q=", "/office/search?q="):
        assert f'{PATH}/1"' not in clerk.open(f"{page}Kiều+Thị+Xuyến").text
    assert not tells(read_pdf(clerk.browser.get(f"{PATH}/1/papers/1/pdf").content))


@pytest.mark.both_databases
def test_one_field_is_shown_to_a_permit_for_a_reason_and_recorded(backoffice):
    clerk = backoffice.clerk
    receive(clerk, "denunciation")
    attach(clerk)
    did(clerk, 1, "guide", text="Gửi Thanh tra.", body="Thanh tra tỉnh", signer="Hồ Viết Lực")
    scan, paper = f"{PATH}/1/scans/1", f"{PATH}/1/papers/1/pdf?addressed"
    for visitor in (clerk, backoffice.signed_in(ADMIN, Door.DESK)):
        token = re.search(r'name="token" value="(.*?)"', visitor.open(f"{PATH}/1").text)[1]
        for path in (LOOK, scan, paper, f"{LOOK}/edit"):
            answer = visitor.browser.post(
                path, data={"token": token, "field": "name", "reason": WHY}
            )
            assert (answer.status_code, tells(answer.text)) == (400, [])
            assert "cần quyền riêng" in answer.text
    look_with_a_permit(backoffice, scan, paper)


def look_with_a_permit(backoffice, scan: str, paper: str):
    clerk, administrator = backoffice.clerk, permit(backoffice)
    assert not tells(clerk.open(f"{LOOK}?field=name&reason={WHY}").text)
    assert fill(clerk, LOOK, field="name", reason="xem").status_code == 400
    assert backoffice.rows(looks, "id") == []
    answer = fill(clerk, LOOK, field="phone", reason=f"{WHY} của bà Xuyến")
    assert (tells(answer.text), answer.headers["cache-control"]) == (["87650321"], "no-store")
    answer = fill(clerk, scan, reason=WHY)
    assert (answer.content, tells(answer.headers["content-disposition"])) == (SCAN, [])
    assert "Kính gửi: Kiều Thị Xuyến" in read_pdf(fill(clerk, paper, reason=WHY).content)
    assert backoffice.rows(looks, "person", "field") == [
        (CLERK, it) for it in ("phone", "scan", "paper")
    ]
    assert f"{WHY} của bà […]" in read(administrator, f"{PATH}/looks?writer=1&person={CLERK}")
    assert WHY not in read(administrator, f"{PATH}/looks?before=1")
    administrator.fill_in(f"{PATH}/permits?revoke", revoke="yes")
    assert "cần quyền riêng" in read(clerk, LOOK)
    assert not tells(written(backoffice))


@pytest.mark.slow
@on_sqlite
def test_a_form_shown_again_keeps_the_denouncer_without_showing_them(backoffice):
    clerk = backoffice.clerk
    for typed in ({"kind": ""}, {"check": "1"}, {"phone": "0987650321 / 09"}, {"people": "x"}):
        answer = receive(clerk, **{"kind": "denunciation", "summary": NAMING, **typed})
        assert not tells(answer.text), typed
    sending = json.dumps({"id": "a" * 32, "opened": 0, "typed": [*WRITER], "page": f"{PATH}/new"})
    assert not tells(receive(clerk, "denunciation", people="x", **{SENDING: sending}).text)
    assert "Họ tên (đã giữ)" in clerk.text()
    clerk.follow(clerk.fill_in(f"{PATH}/new", people="1", neutral="Có sai phạm."))
    assert "5 ngày làm việc, hết Thứ Hai 7/12/2026" in clerk.text()
    assert not tells(do(clerk, 1, "file", text=NAMING, check="1").text)
    assert backoffice.rows(looks, "id") == []
    # The mask would tell a guesser that the name is right.
    assert not tells(do(clerk, 1, "file", text=NAMING).text)
    assert not tells(fill(clerk, f"{PATH}/1/edit", summary=NAMING, people="0").text)
    assert backoffice.rows(looks, "field") == [("typed",)] * 2
    permit(backoffice)
    assert WRITER["address"] in fill(clerk, LOOK, field="address", reason=WHY).text


@pytest.mark.slow
@on_sqlite
def test_a_name_learnt_later_is_struck_and_only_a_permit_ends_the_protection(backoffice):
    clerk, nobody = backoffice.clerk, dict.fromkeys(WRITER, "")
    receive_unchecked(backoffice, NAMING, **nobody)
    did(clerk, 1, "file", text=NAMING, signer="Hồ Viết Lực")
    permit(backoffice)
    assert not tells(fill(clerk, f"{LOOK}/edit", reason="ngắn", **WRITER).text)
    clerk.follow(clerk.fill_in(f"{LOOK}/edit", reason=WHY))
    assert not tells(written(backoffice))
    assert "1/2026" in read(clerk, f"{PATH}?q=sai+pham")
    assert verify_tables(backoffice.office, backoffice.doors.settings.data_dir).redacted
    assert fill(clerk, LOOK, field="lifted", reason=WHY).status_code == 400
    clerk.follow(fill(clerk, f"{PATH}/1/edit", kind="feedback"))
    assert not tells(clerk.page)
    clerk.follow(fill(clerk, LOOK, field="lifted", reason=WHY))
    assert WRITER["name"] in clerk.text()
    assert backoffice.rows(looks, "field") == [("corrected",), ("lifted",)]


@on_sqlite
def test_another_key_opens_nothing_and_the_old_one_brings_it_back(backoffice):
    clerk, file = backoffice.clerk, backoffice.doors.settings.keys_dir / "installation.key"
    receive(clerk)
    attach(clerk)
    assert attach(clerk, "a.exe", b"MZ\0\0\1").status_code == 400
    assert attach(clerk, "a.txt", b"").status_code == 400
    old = file.read_bytes()
    code = "".join(filter(str.isdecimal, code_of(backoffice.doors.settings, 1)))
    file.write_bytes(bytes(32))
    assert WRITER["name"] in read(clerk, f"{PATH}/1")  # by the old key's spare
    assert clerk.open(f"{PATH}/1/scans/1").status_code == 200
    with backoffice.office.connect() as connection:
        assert letter_in(connection, backoffice.doors.settings, code) == 1
        named = Identities(connection, backoffice.doors.settings).named(WRITER["name"])
        assert connection.scalars(named).all() == [1]
    for spare in file.parent.glob("installation-*.key"):
        spare.unlink()
    assert "Không mở được" in read(clerk, f"{PATH}/1")
    assert "một khóa khác" in clerk.open(f"{PATH}/1/scans/1").text
    file.write_bytes(old)
    assert WRITER["name"] in read(clerk, f"{PATH}/1")
    clerk.fill_in(f"{PATH}/1/scans/1", act="remove")
    assert clerk.open(f"{PATH}/1/scans/1").status_code == 404
    assert backoffice.rows(letters, "state") == [("received",)]


@pytest.mark.both_databases
def test_the_outgoing_register_takes_no_scan_of_a_letters_paper(backoffice):
    clerk, paper = backoffice.clerk, "/office/outgoing/1"
    receive(clerk, "denunciation")
    did(clerk, 1, "transfer", body="Thanh tra tỉnh", signer="Hồ Viết Lực")
    clerk.follow(clerk.open(paper))
    page = clerk.page
    token = re.search(r'name="token" value="(.*?)"', page)[1]
    told = {"token": token, "name": "a.pdf", "size": 9, "modified": "1"}
    assert f"{paper}/files" not in page
    assert clerk.browser.post(f"{paper}/files", data=told).status_code == 404
