"""Edits of the settings file reach the audit log at the next start."""

from hub.auth.service import Door
from hub.settings import default_values
from office.administration.admin.audit import settings_file
from office.administration.admin.audit.settings_file import log_hub_settings
from tests.hub.auth.hall import ADMIN
from tests.office.administration.admin.audit.reading import exported

ACTION = "settings_file_changed"


def test_each_start_logs_what_changed_and_never_a_secret(backoffice):
    admin = backoffice.signed_in(ADMIN, Door.DESK)

    def start(**values) -> list[tuple[str, str]]:
        known = len(exported(admin, action=ACTION))
        backoffice.set(**values)
        log_hub_settings(backoffice.doors, backoffice.later(1))
        rows = exported(admin, action=ACTION)
        return sorted(
            (row[4].split()[-1].strip("()"), row[5].partition(": ")[2])
            for row in rows[: len(rows) - known]
        )

    start()
    assert start() == []
    url = "https://user:zq1@sms.example.test/send?key=zq2"
    assert start(totp_required=False, turn_secret="zq3", sms_url=url) == [
        ("sms_url", "– → https://…@sms.example.test/send?…"),
        ("totp_required", "có → không"),
        ("turn_secret", "– → ••••"),
    ]
    assert start() == []
    assert start(turn_secret="zq4", totp_required=True) == [
        ("totp_required", "không → có"),
        ("turn_secret", "•••• → ••••"),
    ]
    assert start(pin_length=8, stored=frozenset({"pin_length"})) == []  # its form logs that
    assert "zq" not in str(exported(admin))


def test_every_setting_that_may_hold_a_credential_is_hidden(backoffice):
    shown = {
        name
        for name, default in default_values().items()
        if isinstance(default, str)
        and any(
            word in name for word in ("secret", "password", "token", "key", "database", "redis")
        )
        and settings_file._describe(backoffice.doors, name, "zq")["after"] == "zq"
    }
    assert shown == {"exchange_token_url", "redis_prefix"}
