"""The technicians' personal accounts: a council's sign-in code on a database of its own."""

import re
from collections.abc import Callable
from threading import Lock

from db.engine import LIVE_FILE, live_engine
from db.migrate import upgrade
from hub.auth import accounts, cleanup, idle, keys, links, sessions
from hub.auth.audit import shell_user
from hub.auth.service import AuthService
from hub.auth.sessions import Session
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.people import Role
from hub.settings import Settings
from nghitruong.province.settings import PAGE_HOST, ProvinceSettings

LOGIN = re.compile(r"[a-z][a-z0-9._-]{1,39}")
IDLE_MINUTES = 5


class Technicians:
    """The accounts of the province's page. Their database also holds its audit log."""

    def __init__(self, province: ProvinceSettings, now: Callable[[], int] = machine_time) -> None:
        self.now = now
        self.settings = Settings(
            data_dir=province.folder / "technicians",
            origins=(province.origin(PAGE_HOST),),
            language=province.language,
            security_level=province.security_level,
            admin_networks=province.admin_networks,
            syslog_host=province.syslog_host,
            syslog_port=province.syslog_port,
            syslog_client_certificate=province.syslog_client_certificate,
            idle_minutes=0 if province.security_level == "none" else IDLE_MINUTES,
        )
        self._opening = Lock()
        self._auth: AuthService | None = None

    @property
    def auth(self) -> AuthService:
        """The sign-in service. Its database is made or migrated once, by whichever thread asks."""
        with self._opening:
            self._auth = self._auth or self._open()
            return self._auth

    def _open(self) -> AuthService:
        self.settings.data_dir.mkdir(mode=0o700, exist_ok=True)
        engine = live_engine(self.settings.data_dir)
        upgrade(engine)
        auth = AuthService(engine, keys.load_key(self.settings.keys_dir), self.settings)
        cleanup.delete_expired(auth, self.now())
        return auth

    def close(self) -> None:
        if self._auth:
            self._auth.engine.dispose()

    def exist(self) -> bool:
        return (self.settings.data_dir / LIVE_FILE).exists()

    def are_required(self) -> bool:
        """Return whether a level or a usable account rules out the anonymous link."""
        if self.settings.has_security_level:
            return True
        found = accounts.list_accounts(self.auth) if self.exist() else []
        return any(account.has_password and not account.closed for account in found)

    def set_up_link(self, login: str) -> str:
        """Make or reopen an account, and return the link with which its owner sets it up."""
        if not LOGIN.fullmatch(login):
            raise UserError("province.bad_login")
        new = accounts.NewAccount(person=login, name=login, standing=(Role.ADMINISTRATOR,))
        accounts.enrol(self.auth, [new], shell_user(), self.now())
        if accounts.find(self.auth, login).closed:
            accounts.set_closed(self.auth, login, False, shell_user(), self.now())
        token = links.issue(self.auth, login, links.Purpose.SET_UP, shell_user(), self.now())
        return f"{self.settings.origins[0]}/set-up/{token}"

    def close_account(self, login: str) -> None:
        """Close an account, and end its links and sign-ins."""
        accounts.set_closed(self.auth, login, True, shell_user(), self.now())
        links.revoke_links(self.auth, login, shell_user(), self.now())
        sessions.revoke_person(self.auth, login, shell_user(), self.now())

    def find_session(self, token: str, address: str, *, by_user: bool) -> Session | None:
        """Return a token's session, unless it has ended or was idle for too long."""
        now, minutes = self.now(), self.settings.idle_minutes
        session = sessions.find(self.auth, token, now) if token and self.exist() else None
        if session and idle.is_idle(session, minutes, now):
            idle.end(self.auth, session, address, now)
            return None
        if session and minutes:
            idle.record_request(self.auth, session, now, by_user=by_user)
        return session
