"""Writes a council that has done the everyday work which the demonstration lacks."""

import json
import re
import shutil
import subprocess
import sys
import unicodedata

from sqlalchemy import func, select

from db.engine import write
from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.totp import Enrolment
from hub.clock import localtime
from hub.meeting.people import Role
from office.casework.letters.jobs import MASK_NAMES
from office.casework.letters.sealing import OVERWRITE
from office.casework.letters.tables import letters
from office.casework.petitions import store as register
from office.casework.petitions.evaluation.operations import judge
from office.casework.petitions.tables import answers, petitions
from office.casework.tasks.tables import tasks
from office.decisions.library.review import confirm_acts
from office.decisions.record.life.tables import entered
from office.kit.jobs.queue import run_now
from office.kit.rights.tables import unit
from office.public.citizen_inbox.operations import set_switch
from office.public.publishing import editions
from office.public.publishing.petitions.drafts import drafts
from office.public.publishing.petitions.offers import draft_of
from office.public.rewording.jobs import REVIEW
from office.public.submissions.tables import submissions
from tests.office.administration.admin.audit.reading import LOG
from tests.office.casework.letters import importing_helpers as letter_files
from tests.office.casework.petitions.importing.files import as_xlsx
from tests.office.casework.tasks import importing_helpers as task_files
from tests.office.public.publishing.council import portal_on
from tests.releases.serving import CLERK, served
from tests.releases.writing.briefs import edit_brief
from tests.releases.writing.sessions import add_sessions
from tests.releases.writing.word_versions import write_word_versions

ADMINISTRATOR = "QT01"
PASSWORD = "Đường về Huế 2027!"
PHONE_SECRET = "NGHITRUONG234567NGHITRUONG234567"
# By the Unicode form in which each typed the password: login, first name and later name.
STAFF = {
    "NFC": ("lan", "Phạm Thị Lan", "Phạm Ngọc Lan"),
    "NFD": ("hue", "Võ Thị Huệ", "Võ Minh Huệ"),
}
DENOUNCED = "Công trình kè bị rút ruột. Công khai tài sản sai, ông Công đã hỏi Công an xã."
NEUTRAL = "Công khai tài sản ở Công trình kè chưa đúng."
COMPLAINED = "Ông Đỗ Hữu Tài khiếu nại Sở Tài chính về Tài sản bị thu hồi."
DOUBTFUL = "Thu tiền sai ở Công ty Hòa Phát. Biên lai do Trường giữ."
ANSWER = "Sở Tài chính đã gặp ông Trần Văn Tài. Cầu thuộc Tài sản công, đã sửa như ông Tài đề nghị."
ACT = """HỘI ĐỒNG NHÂN DÂN
TỈNH HƯƠNG GIANG
Số: 77/2026/NQ-HĐND
CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Độc lập - Tự do - Hạnh phúc
Hương Giang, ngày 10 tháng 7 năm 2026
NGHỊ QUYẾT
Quy định mức hỗ trợ nuôi ong
HỘI ĐỒNG NHÂN DÂN TỈNH HƯƠNG GIANG
QUYẾT NGHỊ:
Điều 1. Đối tượng
Hộ nuôi ong trên địa bàn tỉnh.
Điều 2. Hỗ trợ giống
Mỗi đàn được hỗ trợ 200.000 đồng.
Điều 3. Hỗ trợ thùng nuôi
Mỗi thùng được hỗ trợ 50.000 đồng.
Điều 4. Hiệu lực thi hành
1. Nghị quyết này có hiệu lực từ ngày 20 tháng 7 năm 2026.
2. Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2030.
3. Điều 3 của Nghị quyết này được áp dụng đến hết ngày 31/12/2026.
Nghị quyết này đã được Hội đồng nhân dân tỉnh Hương Giang khóa XIX \
thông qua ngày 10 tháng 7 năm 2026./.
"""


def write_everyday(demo, folder):
    """Fill `folder`, beginning with a copy of the demonstration's data. Return the council's."""
    data, kept = shutil.copytree(demo, folder / "data"), folder / "kept"
    kept.mkdir()
    add_sessions(data)
    with served(data) as office:
        manifest = {"papers": write_word_versions(office, kept)}
        manifest["act"] = _import_act(office, folder / "77-2026.txt")
        manifest["tasks"] = _import(office, tasks, task_files)
        manifest["letters"] = _import(office, letters, letter_files)
        manifest["denunciation"] = _enter_letter(office, "Lê Văn Công", "denunciation", DENOUNCED)
        manifest["complaint"] = _enter_letter(office, "Đỗ Hữu Tài", "complaint", COMPLAINED)
        manifest["sealed"] = _seal_letter(office)
        manifest["erased"] = _erase_published_sender(office)
        manifest["doubtful"] = _enter_letter(office, "Bùi Xuân Trường", "denunciation", DOUBTFUL)
        office.work(MASK_NAMES.name, OVERWRITE.name)
        _review_masks(office)
        edit_brief(office)
        _add_and_rename_staff(office)
        log = office.visitor(ADMINISTRATOR).browser.get(f"{LOG}/export").raise_for_status()
        (kept / "audit.csv").write_bytes(log.content)
        manifest["now"] = office.now
    (kept / "manifest.json").write_text(json.dumps(manifest, ensure_ascii=False, indent=1))
    return data


def _newest(office, table):
    with office.office.connect() as connection:
        return connection.scalar(select(func.max(table.c.id)))


def _import_act(office, file):
    file.write_text(ACT)
    command = ["library", "import", "--data", office.settings.data_dir, file]
    subprocess.run([sys.executable, "-m", "nghitruong", *command], check=True)
    id = _newest(office, entered)
    with office.change() as tx:
        confirm_acts(tx, [id])
    return f"n{id}"


def _import(office, table, sample):
    """Import a sample register from Excel, and return the ids of the new rows."""
    clerk, before = office.clerk, _newest(office, table)
    clerk.open(sample.IMPORT)
    preview = clerk.follow(clerk.hand_in(sample.IMPORT, "so.xlsx", as_xlsx(Sổ=sample.REGISTER)))
    clerk.follow(clerk.fill_in(preview))
    return list(range(before + 1, _newest(office, table) + 1))


def _enter_letter(office, name, kind, text):
    summaries = {"summary": text} | ({"neutral": text} if kind == "denunciation" else {})
    office.send("/office/letters/new", kind=kind, name=name, address="Xã Ưu Lộc", **summaries)
    return _newest(office, letters)


def _seal_letter(office):
    """A complaint turns out to be a denunciation, which seals its earlier summary."""
    id = _enter_letter(office, "Phan Đình Công", "complaint", DENOUNCED)
    office.send(f"/office/letters/{id}/edit", kind="denunciation", neutral=NEUTRAL)
    return id


def _erase_published_sender(office):
    """Publish an answer that names a petition's sender, and erase the sender."""
    with office.change() as tx:
        set_switch(tx, on=True)
    with portal_on(office.office, office.settings, office.now) as citizen:
        key = re.search(r'name="key" value="(\w+)"', citizen.get("/contact/petition").text)[1]
        typed = {"key": key, "name": "Trần Văn Tài", "phone": "0912345678", "text": "Sửa cầu."}
        receipt = citizen.post("/contact/petition", data=typed).raise_for_status().text
    code = re.search(r"YK[ \d]{16,}", re.sub(r"<[^>]*>", "", receipt))[0].strip()
    office.send(
        f"/office/inbox/{_newest(office, submissions)}?way=petition", text="Sửa cầu Tài Lộc."
    )
    id, today = _newest(office, petitions), localtime(office.now).date()
    blank = dict.fromkeys(("owner", "claim", "claim_reason", "verdict", "notation"), "")
    with office.change() as tx:
        register.amend(tx, id, state="answered", body="Sở Tài chính", sent_on=today)
        said = {"body": "Sở Tài chính", "text": ANSWER, "day": today}
        tx.insert(answers, petition=id, state="sent", **said, **blank)
        judge(tx, id, today, result="resolved", result_due=None, remark="")
    with office.change() as tx:
        public = tx.connection.scalar(select(petitions.c.code).filter_by(id=id))
        [draft] = (draft for draft in drafts(tx.connection) if draft.key == public)
        editions.publish(tx, "petitions", public, draft_of(draft))
    request = office.send("/office/erasure", code=code)
    office.send(f"{request}/erase")
    return {"petition": id, "code": public, "receipt": code}


def _review_masks(office):
    """List the words that may be a denouncer's name."""
    with write(office.office) as connection:
        run_now(connection, REVIEW)
    office.work(REVIEW.name)


def _add_and_rename_staff(office):
    """Two clerks and a unit appear in the audit log, and get other names afterwards."""
    auth, administrator = office.app.doors, ActingUser(ADMINISTRATOR, "192.0.2.7")
    for form, (login, name, _) in STAFF.items():
        new = accounts.NewAccount(person=login, name=name, standing=(Role.CLERK,))
        accounts.add(auth, new, administrator, office.now)
        typed, phone = unicodedata.normalize(form, PASSWORD), Enrolment(secret=PHONE_SECRET, step=0)
        secrets = accounts.make_secrets(auth, login, typed, phone)
        with write(auth.engine) as connection:
            own = ActingUser(login, "192.0.2.8")
            accounts.store_secrets(connection, auth, login, secrets, own, office.now)
    for person in ("lan", CLERK):
        office.visitor(ADMINISTRATOR).open("/office/letters/looks")
        office.visitor(ADMINISTRATOR).fill_in("/office/letters/permits", person=person)
    renamed = [accounts.NewAccount(person=login, name=name) for login, _, name in STAFF.values()]
    accounts.enrol(auth, renamed, administrator, office.now)
    with office.change() as tx:
        health = tx.connection.scalar(select(unit.c.id).filter_by(name="Sở Y tế"))
        tx.update(unit, health, name="Sở Y tế và Dân số")
