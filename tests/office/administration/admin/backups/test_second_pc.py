"""A second server is restored in the browser from the backup disk and the recovery sheet alone."""

import io
import os
import re
from contextlib import closing

import httpx
import pyotp
import pytest

from hub import settings
from hub.auth import accounts, links, recovery, totp
from hub.auth.audit import ActingUser, entries
from hub.auth.keys import load_key
from hub.auth.restores import REVIEW_PATH
from hub.auth.service import Door
from hub.record import disks
from office.administration.admin.backups.status import BACKUPS_PATH, backup_status
from office.kit.files.content import read_stored_file, save_file
from office.papers.signing.keys.file import trial_key
from tests.hub.forked import ForkedHub
from tests.hub.served import ADMIN, a_hub, at
from tests.nghitruong.cli.office_backup_helpers import opened, work
from tests.office.secretariat import Visitor
from tests.support.pace import PATIENCE
from tests.support.servers import Disk, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(300)]

PASSWORD = "một mật khẩu thử nghiệm dài"
SOMEBODY = ActingUser("C1", "")


@pytest.fixture
def mount(tmp_path):
    (tmp_path / "media/Ổ USB").mkdir(parents=True)
    return tmp_path / "media/Ổ USB"


@pytest.fixture
def disk(mount):
    with closing(Disk(mount, 64)) as mounted:
        yield mounted


@pytest.fixture
def tab(chromium):
    with closing(chromium.new_context(ignore_https_errors=True)) as context:
        context.set_default_timeout(PATIENCE * 1000)
        yield context.new_page()


def press(tab, label):
    if os.environ.get("PICTURES"):
        tab.screenshot(path=f"artefacts/backups/{label}.png", full_page=True)
    tab.locator("a, button").get_by_text(label, exact=True).click()


def sign_in(tab, hub, code):
    tab.fill("[name=login]", accounts.find(hub.doors, ADMIN).login)
    tab.fill("[name=password]", PASSWORD)
    tab.fill("[name=code]", code)
    tab.click("button.gold")
    tab.goto(hub.url + BACKUPS_PATH)


def confirm_sheet(tab):
    press(tab, "Tạo phiếu khôi phục")
    code = tab.inner_text(".recovery-code")
    press(tab, "Đã in phiếu")
    tab.fill("#code", code)
    press(tab, "Xác nhận phiếu khôi phục")
    return code


def back_up_and_print(tab):
    code = confirm_sheet(tab)
    press(tab, "Dùng ổ này")
    tab.get_by_text("Đã sao lưu và kiểm tra lại").wait_for()
    press(tab, "Thử khôi phục")
    tab.get_by_text("1 kỳ họp, 1 tệp và các khóa").wait_for()
    press(tab, "Ngừng sao lưu ra ổ")
    tab.get_by_text("Chưa chọn ổ sao lưu").wait_for()
    return code


def restore(tab, code, other_code):
    press(tab, "Khôi phục từ bản sao lưu")
    for typed, answer in (
        (code[:-1] + "U", "Nhóm 6"),
        (other_code, "không mở được khóa"),
        (code.lower().replace("-", " "), "1 kỳ họp, 1 tệp"),
    ):
        tab.fill("#code", typed)
        press(tab, "Đọc bản sao lưu")
        tab.get_by_text(answer).wait_for()
    press(tab, "Hoàn tất khôi phục")


def confirm_accounts(tab, hub):
    tab.goto(hub.url + BACKUPS_PATH)
    press(tab, "Khóa tài khoản đã đánh dấu và xác nhận")
    tab.wait_for_url(lambda url: not url.endswith(REVIEW_PATH))
    tab.goto(hub.url + BACKUPS_PATH)
    tab.get_by_text("khóa đã có trên ổ sao lưu").wait_for()


def is_trusted(hub, trust):
    try:
        return httpx.get(f"{hub.url}/readyz", verify=trust, timeout=PATIENCE).status_code == 200
    except httpx.TransportError:
        return False


@pytest.mark.parametrize("kind", ["sqlite", pytest.param("postgres", marks=pytest.mark.long)])
@pytest.mark.usefixtures("disk")
def test_disk_and_sheet_restore_everything(tab, mount, tmp_path, kind, request):
    def server(name):
        database = (
            "" if kind == "sqlite" else request.getfixturevalue(kind).new_database(f"pc-{name}")
        )
        given = {"NGHITRUONG_TLS": "true", "NGHITRUONG_LANGUAGE": "vi", "DATABASE_URL": database}
        return a_hub(tmp_path / name, NGHITRUONG_BACKUP_MOUNTS=str(mount.parent), **given)

    phone = pyotp.TOTP(totp.new_secret())
    with server("old") as old:
        old.prepare()
        now = old.clock.now()
        token = links.issue(old.doors, ADMIN, links.Purpose.SET_UP, SOMEBODY, now)
        links.set_up(
            old.doors, token, PASSWORD, totp.Enrolment(phone.secret, 1), at("pc", Door.DESK), now
        )
        pin = accounts.new_pin(old.doors, "A5", SOMEBODY, now)
        number = str(accounts.find(old.doors, "A5").number)
        work(old.data, old.doors.settings.database_url)
        with opened(old.data, old.doors.settings.database_url) as office:
            sealed = save_file(
                office, old.doors.settings, io.BytesIO(old.doors.key.seal(b"note")), now
            )
        (old.data / "settings.toml").write_text('offline_hours = 5\nmedia_janus = ["dummy"]')
        (old.data / "trusted").mkdir()
        (old.data / "trusted/root.cer").write_bytes(trial_key("CA").chain()[0])
        tab.goto(f"{old.start().url}/sign-in/staff")
        sign_in(tab, old, phone.now())
        code = back_up_and_print(tab)
        trust = old.trust()
    on_disk = b"".join(file.read_bytes() for file in mount.rglob("*") if file.is_file())
    assert [file for file in old.data.glob("keys/*.key") if file.read_bytes() in on_disk] == []
    tab.context.clear_cookies()

    with server("new") as new:
        assert not is_trusted(new.start(), trust)
        link = f"{new.url}/set-up/{links.first_administrator(new.doors, 'Admin', new.clock.now())}"
        new.engine.dispose()
        assert tab.goto(f"{link}x/restore").status == 400
        tab.goto(link)
        restore(tab, code, recovery.create_code(tmp_path / "other"))
        wait_until(lambda: is_trusted(new, trust), PATIENCE)
        press(tab, "Đăng nhập")
        sign_in(tab, new, phone.at(new.clock.now() // 10**6 + 30))
        confirm_accounts(tab, new)
        assert tab.goto(f"{link}/restore").status == 400
        with httpx.Client(base_url=new.url, verify=trust, timeout=PATIENCE) as client:
            tablet = Visitor(new.url)
            tablet.browser = client
            tablet.open("/sign-in")
            tablet.send("/sign-in/number", number=number)
            assert tablet.send("/sign-in/pin", pin=pin).status_code == 303
        restored = settings.load(new.data, new.environment)
        assert load_key(restored.keys_dir).unseal(read_stored_file(restored, sealed)) == b"note"
        assert restored.offline_hours == (5 if kind == "sqlite" else 72)  # a dump has no file
        assert restored.media_janus == ("janus",)
        assert len(list(restored.signing_roots_dir.iterdir())) == 1


def set_up(tab):
    secret = re.search(r"(?:[A-Z2-7]{4} ){7}[A-Z2-7]{4}", tab.inner_text("main"))[0]
    for name in tab.locator("main [name=name]").all():
        name.fill("Lê Thị Hoa")
    tab.fill("[name=password]", PASSWORD)
    tab.fill("[name=again]", PASSWORD)
    tab.fill("[name=code]", pyotp.TOTP(secret.replace(" ", "")).now())
    press(tab, "Lưu và vào")


@pytest.mark.usefixtures("disk")
def test_restore_after_setting_a_password_and_without_the_phone(tab, mount, tmp_path):
    def open_backups(hub):
        hub.start()
        token = links.first_administrator(hub.doors, "Admin", hub.clock.now())
        hub.engine.dispose()
        tab.goto(f"{hub.url}/set-up/{token}")
        set_up(tab)
        tab.goto(hub.url + BACKUPS_PATH)

    given = {
        "NGHITRUONG_TLS": "true",
        "NGHITRUONG_LANGUAGE": "vi",
        "NGHITRUONG_BACKUP_MOUNTS": str(mount.parent),
    }
    with a_hub(tmp_path / "old", **given) as old:
        open_backups(old)
        code = confirm_sheet(tab)
        press(tab, "Dùng ổ này")
        tab.goto(old.url + BACKUPS_PATH)
        tab.get_by_text("Đã sao lưu và kiểm tra lại").wait_for()
        trust = old.trust()
    tab.context.clear_cookies()
    next(mount.rglob("nghitruong.keys-*.copy")).write_bytes(b"damaged")

    with a_hub(tmp_path / "new", **given) as new:
        open_backups(new)
        press(tab, "Khôi phục từ bản sao lưu")
        tab.get_by_text("Không có phiếu khôi phục").wait_for()
        tab.fill("#code", code)
        press(tab, "Đọc bản sao lưu")
        tab.get_by_text("Ổ sao lưu bị hỏng").wait_for()
        tab.select_option("#reset", label="Đặt lại cho Lê Thị Hoa (admin)")
        press(tab, "Hoàn tất khôi phục")
        wait_until(lambda: is_trusted(new, trust), PATIENCE)
        link = new.url + tab.get_by_text("Đặt lại mật khẩu và điện thoại").get_attribute("href")
        tab.goto(link)
        set_up(tab)
        confirm_accounts(tab, new)
        assert "Đường dẫn này đã được dùng" in tab.goto(link).text()
        assert len(list(new.data.glob("before-*/live.sqlite3"))) == 1
        holder = f"sheet:{recovery.sheet_number(code)}"
        logged = [
            (it.act, it.detail.get("what")) for it in entries(new.doors) if it.actor == holder
        ]
        assert logged == [("link_issued", None), ("administered", "backups.restore")]


def test_no_typed_path_no_unplugged_disk_and_no_restore_over_data(mount, disk, tmp_path):
    with a_hub(tmp_path / "data", ForkedHub, NGHITRUONG_BACKUP_MOUNTS=str(mount.parent)) as hub:
        hub.prepare()
        admin = Visitor(hub.start().url)
        with admin.browser:
            token = links.first_administrator(hub.doors, "Admin", hub.clock.now())
            admin.open(f"/set-up/{token}/restore")
            assert "already has an account or data" in admin.text()
            admin.browser.cookies.update(hub.cookies(ADMIN, Door.DESK))
            admin.open(f"{BACKUPS_PATH}/restore")
            assert "This installation is in use" in admin.text()
            admin.open(BACKUPS_PATH)
            for typed in (str(mount), disks.path_id(tmp_path)):
                assert admin.send(BACKUPS_PATH, disk=typed).status_code == 400
            disks.choose_disk(hub.doors.settings, mount, "council")
            assert not disks.is_on_server(hub.doors.settings, mount)
            assert disks.is_on_server(hub.doors.settings, tmp_path)
            (hub.doors.settings.keys_dir / recovery.WILL_ENCRYPT_FILE).unlink(missing_ok=True)
            assert backup_status(hub.doors.settings, hub.engine).plugged
            disk.fill()
            admin.send(BACKUPS_PATH, act="back_up")
            wait_until(lambda: backup_status(hub.doors.settings, hub.engine).last.failed, PATIENCE)
            wait_until(lambda: "The disk is full" in admin.open(BACKUPS_PATH).text, PATIENCE)
            disk.close()
            admin.send(BACKUPS_PATH, act="back_up")
            wait_until(lambda: admin.open(BACKUPS_PATH).text.count("is not there") == 2, PATIENCE)
            recovery.create_code(hub.doors.settings.keys_dir)
            recovery.mark_printed(hub.doors.settings.keys_dir)
            assert "Plug the disk in to check its keys" in admin.open(BACKUPS_PATH).text
        assert list(mount.iterdir()) == []
        with closing(Disk(mount, 1)):  # another stick in its place
            assert not backup_status(hub.doors.settings, hub.engine).plugged
