"""Denouncers come in by every way, at a real hub with its worker; then all it wrote is read."""

import io
import json
import os
import re
import shutil
import subprocess
import sys
import unicodedata
import zipfile
from datetime import date
from html import unescape
from pathlib import Path
from urllib.parse import quote, urlencode

import pytest

from hub.auth.audit import ActingUser
from hub.auth.service import Door
from office.casework.letters.reception.paths import DAYS, REGISTER, SCHEDULE, VISITS
from office.casework.letters.store import PATH
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.registry import pages
from office.kit.rights.tables import post, unit
from tests.office.casework.letters.nothing_written_helpers import work_off
from tests.office.casework.letters.searching import Somebody, files_of, found
from tests.office.casework.petitions.importing.files import as_xlsx
from tests.office.kit.files.sending import patch
from tests.office.routes_helpers import ROLES, filled
from tests.office.secretariat import Secretariat, Visitor, secretariat
from tests.office.sessions.members.council import Postbox, give_addresses
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE

BY_LETTER = Somebody("Lý Thị Quyễnhoắc", "17 đường Ngoạchướm, xã An", "0917364528", "046173829105")
IN_PERSON = Somebody("Mạc Văn Khuỵuđiếng", "28 ngõ Thoẳngxíu, xã An", "0928475639", "046284930216")
RECLASSED = Somebody("Tạ Thị Nghuệchoàm", "39 kiệt Suỵtloẵng, xã An", "0939586741", "046395041327")
CORRECTED = Somebody("Ứng Văn Phoẻnđuỗi", "41 hẻm Truỵchoẻo, xã An", "0941697852", "046406152438")
IMPORTED = Somebody("Âu Thị Khoèoxuỵt", "63 xóm Ngoẳnthuỷp, xã An", "0963829174", "046628374651")
DENOUNCERS = BY_LETTER, IN_PERSON, RECLASSED, CORRECTED, IMPORTED
ORDINARY = Somebody("Đỗ Văn Hoẵngkhuýp", "52 phố Luỵnhoắt, xã An", "0952718963", "046517263549")
MATTER, BODY = "thu tiền ngoài quy định", "Thanh tra tỉnh"
POSTS = {"A6": "department", "A7": "committee", "A8": "office"}
FOLLOWED = re.compile(r'href="(/office/(?:letters|reception|outgoing|jobs)[^"#]*)')
FILES = re.compile(r"/papers/|/file\b|/slip|/scans/|/export\?")
Written = dict[str, bytes]


def test_the_search_finds_a_name_however_it_is_written(tmp_path: Path):
    name, packed = BY_LETTER.name, io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("a.xml", f"<t>{name[:-3]}</t><t>{name[-3:]}</t>" * 9)
    spellings = (
        *(name.upper(), "ly thi quyenhoac", unicodedata.normalize("NFD", name), quote(name)),
        *(json.dumps(json.dumps(name)), name.encode("ascii", "xmlcharrefreplace").decode()),
        *("+84 917.364.528", "MIME-Version: 1.0\nSubject: =?utf-8?b?UXV54buFbmhv4bqvYw==?=\n\n"),
    )
    written = {it: it.encode() for it in spellings} | {"zip": packed.getvalue()}
    assert {where for where, _ in found(DENOUNCERS, written | {"other": b"Ly Thi"})} == set(written)


@pytest.mark.long
@pytest.mark.timeout(600)
def test_a_denouncer_is_in_nothing_that_is_written(tmp_path: Path, bundled: None):
    postbox, log = Postbox(), tmp_path / "log" / "hub.log"
    (tmp_path / "data").mkdir(), log.parent.mkdir()
    office = served(tmp_path / "data", log, postbox)
    try:
        with postbox.listening():
            written = a_day_at(office, postbox)
        backup = "backup", tmp_path / "copies", "--make-folder", "--data", office.hub.data
        subprocess.run(
            [sys.executable, "-m", "nghitruong", *backup], check=True, timeout=PATIENCE * 2
        )
    finally:
        office.close()
    stored = files_of(office.hub.data) | files_of(tmp_path / "copies") | files_of(log.parent)

    assert sorted(found(DENOUNCERS, written | stored)) == []
    # The same search finds who may be shown, and what is kept in the open.
    shown = " ".join(where for where, _ in found((ORDINARY,), written))
    assert all(it in shown for it in (f"A1 {PATH} ", "format=xlsx", "/slip", f"A8 {REGISTER} "))
    planted = Somebody(MATTER.replace(" ", ""), "-", "0-", "0-")
    kept = " ".join(where for where, trace in found((planted,), stored) if trace)
    assert all(it in kept for it in ("data/files/", "data/office", "copies/"))
    assert log.stat().st_size
    restore_and_open(tmp_path)


def restore_and_open(folder: Path) -> None:
    """Follow docs/operate/restore.md on a new machine: the record, then the key."""
    restore = "restore", folder / "copies", "--data", folder / "new"
    subprocess.run([sys.executable, "-m", "nghitruong", *restore], check=True, timeout=PATIENCE * 2)
    (folder / "new" / "keys").mkdir(mode=0o700, exist_ok=True)
    shutil.copy(folder / "data" / "keys" / "installation.key", folder / "new" / "keys")
    with secretariat(folder / "new") as office:
        office.hub.start()
        clerk, writer = office.visitor("C1"), f"{PATH}/writers/1"
        assert ORDINARY.name in clerk.open(f"{PATH}/3").text
        assert clerk.browser.get(f"{PATH}/3/scans/3").text == told_by(ORDINARY)
        clerk.open(writer)
        assert BY_LETTER.name in clerk.send(writer, field="name", reason="Thử bản khôi phục").text


def served(data: Path, log: Path, postbox: Postbox) -> Secretariat:
    def launch(arguments: list[str], environment: dict[str, str]) -> subprocess.Popen[bytes]:
        with log.open("ab") as to:
            command = [sys.executable, "-m", "nghitruong", *arguments]
            return subprocess.Popen(command, env=environment, stdout=to, stderr=to)

    office = Secretariat(data)
    settings = postbox.settings | {"log_level": "debug", "language": "vi"}
    office.hub.environment |= {f"NGHITRUONG_{it.upper()}": str(its) for it, its in settings.items()}
    office.hub.launch = launch
    return office


def a_day_at(office: Secretariat, postbox: Postbox) -> Written:
    office.opens()
    appoint(office)
    clerk, written = office.visitor("C1"), Written()
    enter_letters(clerk, written)
    receive_visitors(clerk, written)
    export(office, clerk)  # while the complaint is still one
    fill(clerk, f"{PATH}/2/edit", kind="denunciation", summary=told_by(RECLASSED), neutral=MATTER)
    fill(clerk, f"{VISITS}/2/edit", kind="denunciation", reason=f"{CORRECTED.name} tố cáo")
    import_letters(clerk, written)
    look(office, clerk)
    export(office, clerk)
    work_off(office)
    written |= {f"mail to {it}": bytes(mail) for it, mail in postbox.take(2).items()}
    for person in (*ROLES, *POSTS):
        written |= walk(office.visitor(person), person)
    return (
        written | walk(office.visitor("A5", Door.SEAT), "seat") | walk(office.stranger(), "nobody")
    )


def appoint(office: Secretariat) -> None:
    with office.tables() as engine:
        give_addresses(engine, "C1", "A5")
        with change(engine, ActingUser("admin", ""), 1) as tx:
            for person, kind in POSTS.items():
                row = {"kind": kind, "name": BODY if person == "A6" else kind, "first_day": None}
                held = {
                    "person": person,
                    "rank": "head",
                    "title": "",
                    "first_day": date(2020, 1, 1),
                }
                tx.insert(post, unit=tx.insert(unit, **row, **derived_values(unit, row)), **held)


def told_by(one: Somebody) -> str:
    return f"Tôi là {one.name}, ở {one.address}, số {one.phone}, CCCD {one.id_number}: {MATTER}"


def fill(clerk: Visitor, path: str, **typed: str) -> None:
    clerk.open(path)
    answer = clerk.fill_in(path, **typed)
    assert answer.status_code == 303, (path, re.findall(r'(?:wrong|alert)">.{200}', answer.text))
    clerk.follow(answer)


def enter_letters(clerk: Visitor, written: Written) -> None:
    new = f"{PATH}/new"
    clerk.open(new)
    wrong = {"kind": "denunciation", "summary": told_by(BY_LETTER), "people": "0"}
    written["a letter's form with a mistake"] = clerk.fill_in(
        new, **BY_LETTER._asdict(), **wrong
    ).content
    kinds = (BY_LETTER, "denunciation"), (RECLASSED, "complaint"), (ORDINARY, "feedback")
    for id, (one, kind) in enumerate(kinds, 1):
        fill(clerk, new, **one._asdict(), kind=kind, summary=told_by(one), neutral=MATTER)
        scan = f"Đơn của {one.name} {one.phone}.txt", told_by(one).encode()
        assert clerk.hand_in(f"{PATH}/{id}/scans", *scan).status_code == 303
        step = {"body": BODY, "signer": "Trần Đức Lưu", "text": f"Theo đơn của {one.name}"}
        fill(clerk, f"{PATH}/{id}/do?act={'guide' if kind == 'complaint' else 'transfer'}", **step)


def import_letters(clerk: Visitor, written: Written) -> None:
    """The second row is faulty, so the draft stays."""
    headings = "Họ và tên", "Địa chỉ", "SĐT", "CCCD", "Loại đơn", "Nội dung", "Ngày nhận", "Cơ quan"
    rows = [(*IMPORTED, "Tố cáo", told_by(IMPORTED), day, BODY) for day in (day_ahead(-90), "?")]
    path, file = f"{PATH}/import", as_xlsx(Sổ=[headings, *rows])
    clerk.open(path)
    preview = clerk.follow(clerk.hand_in(path, f"Đơn của {IMPORTED.name}.xlsx", file))
    written["an import's preview"] = clerk.page.encode()
    written["its faulty rows"] = clerk.fill_in(preview, do="faulty:").content
    clerk.open(preview)
    clerk.follow(clerk.fill_in(preview))
    assert "Đã thêm 1 đơn" in clerk.text()


def receive_visitors(clerk: Visitor, written: Written) -> None:
    fill(clerk, f"{SCHEDULE}/new", person="A5", place="Trụ sở")
    arrival = f"{DAYS}/1/arrival"
    clerk.open(arrival)
    wrong = {"kind": "denunciation", "subject": told_by(IN_PERSON), "people": "9"}
    written["a visitor's form with a mistake"] = clerk.fill_in(
        arrival, **IN_PERSON._asdict(), **wrong
    ).content
    kinds = (IN_PERSON, "denunciation"), (CORRECTED, "complaint"), (ORDINARY, "feedback")
    for id, (one, kind) in enumerate(kinds, 1):
        subject = MATTER if kind == "denunciation" else told_by(one)
        said = {"subject": subject, "point": f"Nhà {one.name}", "representatives": one.name}
        fill(clerk, arrival, **one._asdict(), **said, kind=kind)
        clerk.send(f"{VISITS}/{id}/turn?called")
        heard = {"said": told_by(one), "papers": f"Căn cước {one.id_number}", "body": BODY}
        result = "guided" if one is CORRECTED else "onward"
        fill(clerk, f"{VISITS}/{id}/hearing", **heard, consent="given", result=result)
        record(clerk, f"{VISITS}/{id}", f"{one.name}.mp3", b"ID3\x03" + told_by(one).encode())


def record(clerk: Visitor, visit: str, name: str, sound: bytes) -> None:
    token = re.findall(r'data-token="(.*?)"', clerk.open(visit).text)[0]
    told = {"token": token, "name": name, "size": len(sound), "modified": "1"}
    address = clerk.browser.post(f"{visit}/recordings", data=told).headers["location"]
    assert patch(clerk, address, 0, sound).status_code == 204


def look(office: Secretariat, clerk: Visitor) -> None:
    """A permit and a reason show one field. A search by name finds nothing, even then."""
    administrator, writer = office.visitor("admin"), f"{PATH}/writers/1"
    administrator.open(f"{PATH}/looks")
    administrator.send(f"{PATH}/permits", person="C1")
    clerk.open(writer)
    clerk.send(writer, field="phone", reason=f"Gọi cho {BY_LETTER.name} để xác minh")
    assert found(DENOUNCERS, {"": clerk.page.encode()}) == {("", BY_LETTER.phone[1:])}
    for one in (*DENOUNCERS, ORDINARY):
        for path in ("/office/search", PATH, REGISTER):
            for words in (one.name, one.phone):
                answer = clerk.open(f"{path}?{urlencode({'q': words})}").text.partition("<main")[2]
                assert bool(re.search(rf'"({PATH}|{VISITS})/\d', answer)) == (one is ORDINARY), path


def export(office: Secretariat, clerk: Visitor) -> None:
    for words, format in (("", "xlsx"), ("", "docx"), (RECLASSED.name, "xlsx")):
        token = re.findall(r'name="token" value="([^"]+)', clerk.open(PATH).text)[0]
        sent = {"token": token, "ask": os.urandom(8).hex(), "query": urlencode({"q": words})}
        answer = clerk.browser.post(f"{PATH}/export", data=sent | {"all": "1", "export": format})
        assert answer.status_code == 303
    work_off(office)


def walk(visitor: Visitor, who: str) -> Written:
    """Open every page of the office, and every link from there into letters and their papers.

    A file is the same for all who get it, so the clerk alone fetches those.
    """
    year = day_ahead(0)[:4]
    paths = (it.path.replace("{year}", year) for it in pages() if it.get)
    waiting, written = [*map(filled, paths), f"/office/search?q={quote(MATTER)}"], Written()
    seen = set(waiting)
    while waiting:
        path = waiting.pop()
        answer = visitor.browser.get(path)
        assert answer.status_code < 500, (who, path)
        written[f"{who} {path} "] = answer.content
        written[f"{who} {path} (headers)"] = str(answer.headers.multi_items()).encode()
        links = {unescape(it) for it in FOLLOWED.findall(answer.text)}
        fresh = {it for it in links - seen if (who == "C1" if FILES.search(it) else _new(it, path))}
        seen |= fresh
        waiting += fresh
    return written


def _new(link: str, path: str) -> bool:
    """Views of views, and years of years, have no end."""
    return "?" not in link or ("?" not in path and not re.search("sort=|size=|year=", link))
