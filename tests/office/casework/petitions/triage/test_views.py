"""A clerk works through the pile, asks back, and moves what is no petition."""

from datetime import date
from io import BytesIO

import pytest
from sqlalchemy import select

from hub.auth.service import Door
from office.casework.letters.tables import letters, scans
from office.casework.petitions import store
from office.casework.petitions.answering.tables import declined
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.jobs import sweep
from office.casework.petitions.likeness.tables import compared, vectors
from office.casework.petitions.tables import petitions
from office.council.places.tables import communes
from office.kit.changes import change
from office.kit.database.migrate import load_metadata
from office.kit.database.verify import verify_tables
from office.kit.derived_columns import derived_values
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.kit.notices.tables import notice
from office.kit.rights.tables import post
from tests.hub.auth.hall import CLERK, HA, SON, THE_HUB
from tests.hub.web.guests import where
from tests.office.casework.petitions.triage.helpers import SAID, add_unit
from tests.office.forms import filled

PILE = "/office/petitions/triage"
FIRST, SECOND = (f"/office/petitions/{it}/triage" for it in (1, 2))
DOCTOR, BRIDGE = "Trạm y tế <xã> không có bác sĩ.", "Cầu treo mục ván, học sinh đi lại nguy hiểm."
ADDRESSED = f"{DOCTOR} Đề nghị tỉnh cử người về."


def given(backoffice, *texts, **more):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for text in texts:
            store.add(tx, text=text, place="xã Ưu Lộc", **SAID, **more)
    return backoffice.clerk


@pytest.mark.slow
def test_the_guess_is_accepted_once_taken_back_and_never_sent(backoffice):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        committee = add_unit(tx, "committee", "Ban Văn hoá - Xã hội")
    clerk = given(backoffice, ADDRESSED, BRIDGE)
    assert "Phân loại 2 kiến nghị" in clerk.open("/office").text
    assert "<mark>Trạm y tế</mark> &lt;xã&gt;" in clerk.open(PILE).text
    assert "1 trong 2" in clerk.text()
    clerk.fill_in(FIRST)
    clerk.follow(clerk.fill_in(FIRST))
    row = backoffice.rows(petitions, "state", "field", "body", "committee_unit", "sent_on")[0]
    assert row == ("classified", "Y tế", "Sở Y tế", committee, None)
    assert "2 trong 2" in clerk.text()
    assert "Đã giao KN-0001 cho Sở Y tế" in clerk.text()
    assert clerk.fill_in(f"{PILE}/undo", undo="other").status_code == 400
    clerk.open(PILE)
    clerk.follow(clerk.fill_in(SECOND, level="province", body="Sở Xây dựng"))
    assert "Không còn kiến nghị nào" in clerk.text()
    assert clerk.follow(clerk.fill_in(f"{PILE}/undo")).startswith(SECOND)
    assert backoffice.rows(petitions, "state", "body")[1] == ("received", "")
    clerk.open(f"{PILE}?after=2")
    assert "Còn 1 kiến nghị để sau" in clerk.text()


def test_petitions_chosen_in_a_list_are_a_pile_of_their_own(backoffice):
    clerk = given(backoffice, BRIDGE, ADDRESSED, BRIDGE)
    clerk.open(f"{PILE}?only=2,x")
    assert "1 trong 1" in clerk.text()
    clerk.follow(clerk.fill_in(SECOND))
    assert "xong các kiến nghị được chọn" in clerk.text()


def test_a_stray_digit_is_no_lead_body(backoffice):
    clerk = given(backoffice, ADDRESSED)
    clerk.open(FIRST)
    assert clerk.fill_in(FIRST, body="2").status_code == 400
    assert "Hãy ghi tên cơ quan chủ trì" in clerk.text()
    assert backoffice.rows(petitions, "state") == [("received",)]


def test_a_duplicate_and_its_body_are_shown_before_the_job_has_run(backoffice):
    given(backoffice, BRIDGE, state="sent", body="Ban Cầu đường", sent_on=SAID["received"])
    clerk = given(backoffice, BRIDGE)
    clerk.open(SECOND)
    assert "Gần giống KN-0001" in clerk.text()
    assert "Đã giao Ban Cầu đường" in clerk.text()


@pytest.mark.both_databases
def test_nothing_is_decided_that_the_clerk_has_not_seen(backoffice):
    clerk = given(backoffice, ADDRESSED)
    clerk.open(FIRST)
    assert clerk.fill_in(FIRST, level="commune").status_code == 400  # no script changed the body
    assert filled(clerk.page, FIRST)["body"] == "UBND xã Ưu Lộc"
    assert clerk.fill_in(FIRST, level="x", body=" ").status_code == 400
    assert 'id="wrong-level"' in clerk.page
    assert clerk.fill_in(FIRST, level="other", body=" ").status_code == 400
    assert 'id="wrong-body"' in clerk.page
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        store.amend(tx, 1, text=f"{DOCTOR} Từ tháng 6.")
        tx.insert(declined, petition=1, body="Sở Y tế", day=date(2026, 11, 9), reason="Việc của xã")
    assert clerk.fill_in(FIRST, level="province", body="Sở Nội vụ").status_code == 400
    assert filled(clerk.page, FIRST)["body"] == "Sở Nội vụ"
    assert filled(clerk.open(FIRST).text, FIRST)["body"] == ""
    assert "Sở Y tế trả lại ngày 09/11/2026: Việc của xã" in clerk.text()
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        store.amend(tx, 1, state="sent")
    assert clerk.fill_in(FIRST, level="province", body="Sở Nội vụ").status_code == 400
    assert backoffice.rows(petitions, "state", "body") == [("sent", "")]


def test_without_a_suggestion_enter_decides_nothing(backoffice):
    clerk = given(backoffice, DOCTOR)
    shown = filled(clerk.open(FIRST).text, FIRST)
    assert (shown.get("level"), shown["body"]) == (None, "")
    assert "Nếu chọn “Cấp tỉnh”: Sở Y tế" in clerk.text()
    assert clerk.fill_in(FIRST).status_code == 400
    assert 'id="wrong-level"' in clerk.page
    assert clerk.fill_in(FIRST, level="province").status_code == 400  # it shows the body first
    assert backoffice.rows(petitions, "state", "level", "body") == [("received", "", "")]
    clerk.follow(clerk.fill_in(FIRST))
    assert backoffice.rows(petitions, "level", "body") == [("province", "Sở Y tế")]
    clerk.open(f"{PILE}/accuracy")
    assert "có gợi ý: 0/1 (0%). Gợi ý đúng: –" in clerk.text()
    assert "có gợi ý: 1/1 (100%). Gợi ý đúng: 1/1 (100%)" in clerk.text()


def test_a_body_that_somebody_entered_is_kept_and_gets_no_level(backoffice):
    clerk = given(backoffice, ADDRESSED, body="Bộ Y tế")
    assert "level" not in filled(clerk.open(FIRST).text, FIRST)
    clerk.follow(clerk.fill_in(FIRST, level="central"))
    assert backoffice.rows(petitions, "level", "body") == [("central", "Bộ Y tế")]


def test_only_the_group_of_the_commune_is_asked_back(backoffice):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for person, name in ((SON, "Tổ 6"), (HA, "Tổ 7")):
            held = {"rank": "member", "title": "", "first_day": date(2020, 1, 1)}
            tx.insert(post, unit=add_unit(tx, "group", name), person=person, **held)
        row = {"kind": "commune", "name": "Ưu Lộc", "district": "", "first_day": None}
        commune = tx.insert(communes, **row, **derived_values(communes, row), group_name="Tổ 6")
    clerk, asking = given(backoffice, BRIDGE, commune=commune), "/office/petitions/1/ask-back"
    clerk.open(asking)
    assert "Tổ 6 sẽ nhận thông báo" in clerk.text()
    clerk.fill_in(asking, question="Cầu ở thôn nào?")
    asked, other = (backoffice.signed_in(it, Door.DESK) for it in (SON, HA))
    reply = "/office/petitions/1/reply"
    assert other.open(reply).status_code == 404
    assert backoffice.rows(notice, "person", "link") == [(SON, reply)]
    assert "Cầu ở thôn nào?" in asked.open(reply).text
    assert where(asked.fill_in(reply, reply="Thôn 5.")) == "/office/petitions/1"
    assert backoffice.rows(notice, "person", "link")[1:] == [(CLERK, FIRST)]
    assert "Thôn 5." in clerk.open(PILE).text


def holders(backoffice, *words):
    with backoffice.office.connect() as connection:
        tables = load_metadata().tables.values()
        whole = {it.name: str(connection.execute(select(it)).all()).lower() for it in tables}
    return {name for name, rows in whole.items() if any(it in rows for it in words)}


@pytest.mark.slow
def test_a_denunciation_leaves_no_word_with_the_petitions(backoffice, tmp_path):
    said = "Bà Lý Thị Quyên tố cáo cán bộ địa chính vòi phong bì."
    clerk = given(backoffice, f"{BRIDGE} {said}", f"Lại chuyện phong bì: {said}")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        lineage.split(tx, 1, [f"{said} Gõ nhầm.", BRIDGE])
        lineage.rejoin(tx, 1)
        part, _ = lineage.split(tx, 1, [said, BRIDGE])
        lineage.merge(tx, 2, part)
        tx.connection.execute(compared.insert().values(petition=part, text=said, place=""))
        encoded = {"petition": part, "text": said, "place": "", "model": "any", "vector": b""}
        tx.connection.execute(vectors.insert(), encoded)
    own = f"/office/petitions/{part}"
    assert "có thể là đơn thư" in clerk.open(f"{own}/triage").text
    assert clerk.follow(clerk.fill_in(f"{own}/triage")) == f"{own}/letter"  # as proposed
    typed = {"kind": "denunciation", "name": "Lý Thị Quyên", "neutral": "Về một cán bộ."}
    for _ in range(2):
        assert where(clerk.fill_in(f"{own}/letter", along="yes", **typed)) == "/office/letters/1"
    assert backoffice.rows(letters, "kind", "received") == [("denunciation", SAID["received"])]
    assert holders(backoffice, "thị quyên", "thi quyen", "phong bì", "phong bi") == set()
    assert backoffice.rows(petitions, "state", "text")[-1] == ("received", BRIDGE)
    backoffice.work()
    assert verify_tables(backoffice.office, tmp_path).redacted
    for file in tmp_path.rglob("office*.*"):
        assert "Thị Quyên".encode() not in file.read_bytes()


@pytest.mark.slow
def test_a_denunciation_takes_its_files_to_the_letter(backoffice):
    clerk, path = given(backoffice, "Tố cáo cán bộ thôn."), "/office/petitions/1/letter"
    digest = save_file(backoffice.office, backoffice.doors.settings, BytesIO(b"%PDF-1.4"), 0)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        attach(tx, petitions.name, 1, digest, "Đơn bà Quyên.pdf")
    clerk.open(path)
    assert clerk.fill_in(path, kind="mixed").status_code == 400
    assert "Nguyên văn sẽ được niêm phong" in clerk.text()
    assert clerk.fill_in(path, neutral="Về một cán bộ.").status_code == 303
    assert backoffice.rows(attachments, "id") == []
    assert backoffice.rows(scans, "letter", "type", "size") == [(1, "pdf", 8)]
    assert holders(backoffice, "bà quyên") == set()


def test_a_complaint_keeps_its_words_without_the_name(backoffice):
    clerk, path = (
        given(backoffice, "Ông Lê Văn Tám khiếu nại giá đất."),
        "/office/petitions/1/letter",
    )
    clerk.open(path)
    assert clerk.fill_in(path).status_code == 400
    clerk.fill_in(path, kind="complaint", name="Lê Văn Tám")
    assert backoffice.rows(petitions, "state", "text") == [("moved", "Ông […] khiếu nại giá đất.")]


def test_an_open_pair_and_a_telephone_number_are_pointed_out(backoffice):
    clerk = given(backoffice, BRIDGE, f"{BRIDGE} Gọi 0912 345 678.", "Cấp 1.000.000.000 đồng.")
    sweep(backoffice.office)
    assert "/1/compare/2" in clerk.open(FIRST).text
    assert "số điện thoại" in clerk.open(SECOND).text
    third = clerk.open("/office/petitions/3/triage").text
    assert not any(it in third for it in ("số điện thoại", "/compare/"))


def test_a_department_is_known_by_initials_that_no_other_has(office_db):
    with change(office_db, THE_HUB, 0) as tx:
        for name in ("Sở Giáo dục và Đào tạo", "Sở Nội vụ", "Sở Ngoại vụ"):
            add_unit(tx, "department", name)
        found = [Directory(tx.connection).body(it)["body"] for it in ("Sở GD&ĐT", "Sở NV")]
    assert found == ["Sở Giáo dục và Đào tạo", "Sở NV"]
