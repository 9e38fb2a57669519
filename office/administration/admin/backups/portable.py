"""The settings that a backup may bring to another machine."""

from pathlib import Path

from sqlalchemy import inspect

from db.engine import OFFICE_FILE, office_engine, write
from hub.record import backups
from hub.settings import FILE, BadSettings, Settings, default_values, load
from hub.settings_file import format_settings, read_settings_file
from office.administration.admin.backups.jobs import MOVE
from office.kit.jobs.tables import jobs
from office.kit.stored_settings.allowed import DEFAULTS, clean, fixed_names
from office.kit.stored_settings.tables import stored_setting

# By prefix. A disk must not name a program, a file, a database or an address of this machine.
PORTABLE_SETTINGS = (
    *("language", "smtp_", "sms_", "turn_", "loudness", "file_limit_mb", "upload_limit"),
    *("exchange_organ_id", "exchange_url", "exchange_token", "exchange_limit_", "exchange_poll_"),
    *("exchange_protocol", "exchange_allow_http", "exchange_system_id", "exchange_secret"),
    *("exchange_client_id", "exchange_username", "exchange_password"),
    *("exchange_paths", "exchange_scopes"),
    *("signing_plugin", "syslog_host", "syslog_port"),
    *("signing_seal_", "signing_token_", "signing_remote_", "signing_time_", "signing_long_"),
    *("signing_smartca_", "signing_mysign_"),
    *("totp_required", "password_", "pin_", "free_tries", "lock_minutes", "offline_hours"),
    *("security_level", "admin_password_", "admin_confirm_", "lockout_", "idle_", "dormant_"),
    *("staff_session_", "seat_session_", "display_session_", "set_up_link_hours"),
)
PORTABLE_SWITCHES = ("portal", "media", "broadcast")


def stage_settings(settings: Settings, backup: Path, folder: Path) -> list[str]:
    """Stage a settings file with the backup's portable settings and this machine's own.

    This machine's win. Return the names of the backup's settings that were not taken.
    """
    here = read_settings_file(settings.data_dir / FILE, default_values())
    try:
        saved = read_settings_file(backup / FILE, default_values())
        taken = {
            name: saved[name]
            for name in saved.keys() - here.keys()
            if _is_portable(settings, name, saved[name].value)
        }
        if taken:
            values = {name: raw.value for name, raw in sorted((taken | here).items())}
            (folder / FILE).write_bytes(format_settings(values))
            load(folder)
    except BadSettings:  # the hub would not start with them
        backups.remove(folder / FILE)
        return [FILE]
    return sorted(saved.keys() - taken.keys())


def _is_portable(settings: Settings, name: str, value: object) -> bool:
    """Return whether a setting may be taken over from a backup."""
    if not (name.startswith(PORTABLE_SETTINGS) or name in PORTABLE_SWITCHES):
        return False
    if not (settings.on_province_server and name in DEFAULTS):
        return True
    # A shared server takes no more than an administrator could enter on its pages.
    try:
        clean(name, value)
    except ValueError:
        return False
    return name not in fixed_names(settings)


def forget_old_place(folder: Path) -> list[str]:
    """Delete from a staged office what belongs to the machine that it moves from.

    That is the portal's address, and the job that made the backup. Return the names of the deleted
    settings.
    """
    if not (folder / OFFICE_FILE).exists():
        return []
    engine = office_engine(folder)
    try:
        with write(engine) as connection:
            if not inspect(connection).has_table(stored_setting.name):
                return []
            # The job that wrote the backup would run again, and say to stop using this machine.
            connection.execute(jobs.delete().filter_by(kind=MOVE.name))
            deleted = connection.execute(stored_setting.delete().filter_by(name="portal_origin"))
            return ["portal_origin"] if deleted.rowcount else []
    finally:
        engine.dispose()
