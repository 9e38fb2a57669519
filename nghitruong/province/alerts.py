"""Mail the technician about each failure once, and about several failures together."""

import logging
from contextlib import suppress

from msgspec import DecodeError, Struct, json

from hub.auth.keys import write_private
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import BadSettings, load
from nghitruong.province.settings import PAGE_HOST, ProvinceSettings
from office.kit.notices.sender import RETRY_INTERVAL, send_mail

log = logging.getLogger(__name__)

FILE = "alerts.json"
OVER_AFTER = 3600 * SECOND  # a failure that returns sooner is still the same one


class Told(Struct):
    address: str = ""
    failures: set[str] = set()


class Alerts:
    """`error` says why the last mail was not sent."""

    def __init__(self, settings: ProvinceSettings) -> None:
        self.error: UserError | None = None
        self._file = settings.folder / FILE
        self._told = Told()
        self._seen_at: dict[str, int] = {}
        self._tried_at: int | None = None
        with suppress(OSError, DecodeError):
            self._told = json.decode(self._file.read_bytes(), type=Told)

    def report(self, settings: ProvinceSettings, failures: list[str], now: int) -> None:
        """Mail those of the current failures that are new. A new address gets a mail anyway."""
        self._seen_at = dict.fromkeys(self._told.failures, now) | self._seen_at
        self._seen_at |= dict.fromkeys(failures, now)
        self._seen_at = {one: at for one, at in self._seen_at.items() if now - at < OVER_AFTER}
        told = Told(self._told.address, self._told.failures & self._seen_at.keys())
        address = settings.technician_email
        new = [one for one in failures if one not in told.failures or address != told.address]
        may_send = self._tried_at is None or abs(now - self._tried_at) >= RETRY_INTERVAL
        if address and may_send and (new or address != told.address):
            sent = self._send(settings, new)
            self._tried_at = now if new or not sent else None
            told = Told(address, told.failures | set(new)) if sent else told
        if told != self._told:
            self._told = told
            with suppress(OSError):  # a full disk must not cause a flood
                write_private(self._file, json.encode(told))

    def _send(self, settings: ProvinceSettings, failures: list[str]) -> bool:
        language, key = settings.language, "failures" if failures else "hello"
        subject = text(language, f"province.mail_{key}", name=settings.name)
        footer = text(language, "province.mail_footer", url=settings.origin(PAGE_HOST))
        body = "\n\n".join([*failures, footer])
        try:
            mail_settings = load(settings.folder)
            if not mail_settings.sends_mail:
                raise UserError("province.no_mail_server")
            send_mail(mail_settings, settings.technician_email, subject, body)
        except UserError as error:
            self.error = error
        except BadSettings as error:
            self.error = UserError("province.bad_settings", cause=error.describe(language))
        else:
            self.error = None
            return True
        log.error("the technician's mail was not sent: %s", self.error.reason)
        return False
