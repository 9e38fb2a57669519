"""The guard, stored settings and mail, through the pages."""

import asyncio
import json
from datetime import UTC, datetime
from ssl import PROTOCOL_TLS_SERVER, SSLContext
from types import SimpleNamespace

import pytest
from aiosmtpd.smtp import AuthResult
from msgspec.structs import force_setattr, replace

from db.engine import write
from hub.auth import certificates
from hub.catalogue import text
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.settings import BadSettings, Settings, load
from nghitruong.app.broadcaster import Broadcaster
from nghitruong.cli import load_office_settings
from office.administration.admin.settings_views import LISTED
from office.kit.database.engine import open_office
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.worker import Worker
from office.kit.notices.sender import send_mail
from office.kit.stored_settings import store
from office.kit.stored_settings.allowed import fixed_names
from office.kit.stored_settings.tables import stored_setting
from portal.broadcast.storage import Shelf
from tests.hub.auth.hall import ADMIN, PASSWORD
from tests.office.administration.admin.settings_helpers import (
    SERVER,
    STALE,
    administrator,
    effective,
    rows,
)
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

MAIL = "/office/admin/mail"
SIGN_IN = "/office/admin/settings/sign_in"
SECRET = " two  spaces-zq "
ACCOUNT = {"smtp_user": "vp", "smtp_password": SECRET}
JOB = JobKind("notices.trial", lambda job: send_mail(job.settings, ADDRESS, "A", "B"))


@pytest.mark.slow
def test_a_late_form_waits_for_a_code_that_counts_once_and_for_one_browser(backoffice):
    backoffice.staff(ADMIN)
    admin = administrator(backoffice, MAIL)
    other = administrator(backoffice, MAIL)
    backoffice.later(STALE)
    admin.fill_in(MAIL, **SERVER, **ACCOUNT)
    assert "spaces-zq" not in admin.page
    assert admin.fill_in(MAIL, answer=PASSWORD).status_code == 400
    assert rows(backoffice) == {}
    admin.follow(admin.fill_in(MAIL, answer=backoffice.code()))
    assert "smtp_host" in admin.page
    assert effective(backoffice).smtp_password == SECRET
    assert "smtp_host" not in other.open(MAIL).text
    assert other.fill_in(MAIL, answer=backoffice.code()).status_code == 400
    backoffice.later(STALE)
    assert "smtp_host" not in admin.open(MAIL).text


@pytest.mark.slow
def test_without_a_phone_the_password_is_asked_and_guesses_are_limited(backoffice):
    backoffice.set(totp_required=False)
    backoffice.staff(ADMIN, totp=False)
    admin = administrator(backoffice, MAIL)
    backoffice.later(STALE)
    admin.open(MAIL)
    for _ in range(6):
        admin.browser.cookies.delete("nt-device")
        admin.fill_in(MAIL, answer="wrong")
    assert admin.fill_in(MAIL, answer=PASSWORD).status_code == 429
    backoffice.later(400)
    assert admin.follow(admin.fill_in(MAIL, answer=PASSWORD)) == MAIL


@pytest.mark.slow
def test_an_unattended_browser_gets_no_set_up_link(backoffice):
    backoffice.staff(ADMIN)
    admin = administrator(backoffice, f"/office/people/{ADMIN}")
    backoffice.later(STALE)
    action = f"/office/people/{ADMIN}/set-up"
    assert "/set-up/" not in admin.send(action).text
    assert "/set-up/" in admin.send(action, answer=backoffice.code()).text


@pytest.mark.slow
def test_a_secret_is_never_shown_and_follows_no_changed_server(backoffice):
    admin = administrator(backoffice, MAIL)
    admin.follow(admin.fill_in(MAIL, **SERVER, **ACCOUNT))
    admin.follow(admin.fill_in(MAIL, smtp_from="other@example.test"))
    for change in ({"smtp_host": "b.test"}, {"smtp_port": "26"}, {"smtp_security": "tls"}):
        admin.open(MAIL)
        assert admin.fill_in(MAIL, **change).status_code == 400
    assert effective(backoffice).smtp_password == SECRET
    assert effective(backoffice, smtp_port=26).smtp_password == ""
    assert (
        effective(backoffice, data_dir=backoffice.doors.settings.data_dir / "no-key").smtp_password
        == ""
    )
    pages = [
        admin.open(path).text for path in ("/office/audit?action=changes", "/office/audit", MAIL)
    ]
    assert "other@example.test" in pages[0]
    assert "spaces-zq" not in "".join([*pages, *rows(backoffice).values()])
    admin.follow(admin.fill_in(MAIL, smtp_host=""))
    assert "smtp_password" not in rows(backoffice)


@pytest.mark.slow
def test_a_setting_applies_at_once_and_keeps_a_colleagues_change(backoffice):
    settings = backoffice.doors.settings
    other_hub = replace(settings)
    admin = administrator(backoffice, SIGN_IN)
    colleague = administrator(backoffice, SIGN_IN)
    assert admin.fill_in(SIGN_IN, pin_length="8", staff_session_hours="0").status_code == 400
    assert text("vi", "admin.saved") not in admin.text()
    admin.follow(admin.fill_in(SIGN_IN, staff_session_hours="", totp_required="false"))
    assert text("vi", "admin.saved") in admin.text()
    colleague.fill_in(SIGN_IN, display_session_days="1.000")
    assert rows(backoffice) == {"pin_length": "8", "display_session_days": "1000"}
    assert len(backoffice.pin_of(ADMIN)) == 8
    store.refresh(other_hub, backoffice.office)
    assert other_hub == settings
    admin.open(SIGN_IN)
    admin.fill_in(SIGN_IN, pin_length="")
    assert settings.pin_length == 6
    for group in LISTED:
        assert admin.open(f"/office/admin/settings/{group}").status_code == 200


@pytest.mark.slow
def test_a_fixed_password_fixes_its_server(backoffice):
    backoffice.set(**SERVER, **ACCOUNT)
    backoffice.app.state.site = replace(backoffice.site, auth=backoffice.doors)
    admin = administrator(backoffice, MAIL)
    assert admin.page.count(text("vi", "admin.fixed_about")) == 6
    assert "spaces-zq" not in admin.page
    admin.fill_in(MAIL, smtp_host="b.test", smtp_port="26")
    assert rows(backoffice) == {}


@pytest.mark.slow
def test_commands_read_stored_values_and_the_file_and_environment_win(tmp_path):
    (tmp_path / "settings.toml").write_text("pin_length = 6")
    values = {"pin_length": 8, "offline_hours": 5, "language": "fr", "files_at": "x", "tls": False}
    office = open_office(tmp_path)
    with write(office) as connection:
        for name, value in values.items():
            connection.execute(stored_setting.insert().values(name=name, value=json.dumps(value)))
    office.dispose()
    expected = replace(load(tmp_path), offline_hours=5, stored=frozenset({"offline_hours"}))
    assert load_office_settings(tmp_path) == expected
    settings = load(tmp_path, {"NGHITRUONG_OFFLINE_HOURS": "9"})
    assert fixed_names(settings) == {"pin_length", "offline_hours"}
    assert store.load_stored(settings).offline_hours == 9
    (tmp_path / "office.sqlite3").write_bytes(b"damaged" * 999)
    assert store.load_stored(settings) == settings
    with pytest.raises(BadSettings):
        load(tmp_path, {}, stored=["port"])


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("media_janus", ["program"]),
        ("clamd_socket", "scanner"),
        ("smtp_host", "a..test"),
        ("smtp_host", "a.test:25"),
        ("smtp_user", "thư"),
        ("portal_origin", "https://[a"),
        ("portal_origin", "https://a.test:x"),
        ("sms_url", "https://localhost/"),
        ("sms_url", "https://a:b@a.test/"),
        ("signing_time_url", "file:///a"),
    ],
)
def test_values_that_cannot_be_stored(name, value):
    assert store.with_stored(Settings(), {name: json.dumps(value)}) == Settings()


@pytest.mark.slow
@expects_error("SMTP session exception", always=False)
def test_a_test_message_names_each_cause_and_the_worker_then_sends(backoffice, tmp_path):
    def authenticate(_server, _session, _envelope, _mechanism, given):
        return AuthResult(success=given.password == SECRET.encode(), handled=False)

    def fails(cause, **changes):
        assert admin.fill_in(MAIL, test="", **changes).status_code == 400
        answer = "unable to get local issuer certificate"  # only a certificate's error has one
        words = text("vi", f"admin.mail_{cause}", host="127.0.0.1", port=port, answer=answer)
        assert words in admin.text()

    admin = administrator(backoffice, MAIL)
    pair = certificates.ensure_server(tmp_path / "mail", "Mail", ["127.0.0.1"], datetime.now(UTC))
    context = SSLContext(PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pair.certificate, pair.key)
    with MailServer() as server:
        port = str(server.settings.smtp_port)
        fails("incomplete")
        fails("port_closed", **SERVER, smtp_port=port)
        server.start(authenticator=authenticate, auth_require_tls=False, tls_context=context)
        fails("certificate", smtp_security="starttls")
        fails("wrong_protocol", smtp_security="tls")
        fails("password", smtp_security="none", smtp_user="vp", smtp_password="wrong")
        admin.follow(admin.fill_in(MAIL, test="", smtp_password=SECRET))
        assert len(server.mails) == 1
        assert text("vi", "admin.mail_sent") in admin.text()
        fails("password", smtp_password="wrong")
        assert text("vi", "admin.mail_sent") not in admin.text()
        admin.open(f"{MAIL}?sent")  # an earlier tab is reloaded
        assert text("vi", "admin.mail_sent") not in admin.text()
        admin.follow(admin.fill_in(MAIL, smtp_password=SECRET))  # saved, but not tested
        assert text("vi", "admin.mail_sent") not in admin.text()
        with write(backoffice.office) as connection:
            enqueue(connection, JOB)
        Worker(backoffice.office, Settings(data_dir=tmp_path), [JOB]).run_due()
        assert len(server.mails) == 2
        admin.follow(admin.fill_in(MAIL, test="", smtp_user=""))  # drops the password too
        assert len(server.mails) == 3


@pytest.mark.slow
def test_a_demonstration_asks_for_no_code_and_is_read_only_on_a_network(backoffice, monkeypatch):
    admin = administrator(backoffice, MAIL)
    backoffice.set(totp_required=False, origins=(backoffice.origin, "http://demo.test"))
    backoffice.app.state.site = replace(backoffice.site, auth=backoffice.doors)
    monkeypatch.setattr(Meeting, "demonstration", True)
    backoffice.later(STALE)
    admin.fill_in(MAIL, **SERVER)
    assert admin.refusal() == text("vi", "admin.open_demonstration")
    assert rows(backoffice) == {}


@pytest.mark.slow
def test_only_an_administrator_is_linked_to_the_cure(backoffice):
    cures = {
        "/office/notices/settings": MAIL,
        "/office/exchange": "/office/admin/settings/exchange",
    }
    backoffice.roles[ADMIN] |= {Role.CLERK}
    for path, cure in cures.items():
        assert f'href="{cure}"' in administrator(backoffice, path).page
        assert cure not in backoffice.clerk.open(path).text


@pytest.mark.slow
async def test_the_broadcast_is_switched_on_and_off_without_a_restart(tmp_path, monkeypatch):
    monkeypatch.setattr("nghitruong.app.broadcaster.RETRY_SECONDS", 0.01)
    settings = Settings(data_dir=tmp_path)
    shelf = Shelf(settings.broadcast_dir)
    task = asyncio.create_task(Broadcaster(SimpleNamespace(settings=settings, media=True)).run())
    async with asyncio.timeout(PATIENCE):
        for enabled in (True, False, True):
            force_setattr(settings, "broadcast", enabled)
            while await asyncio.to_thread(shelf.is_offered) != enabled:
                assert not task.done()
    task.cancel()
