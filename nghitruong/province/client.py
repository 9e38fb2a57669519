"""The command's end of the control socket."""

import errno
import os
import socket
import time
from typing import TYPE_CHECKING

import httpx2
import msgspec

from hub import progress
from hub.auth.audit import shell_user
from hub.errors import UserError
from nghitruong.app.storage import is_locked
from nghitruong.province.settings import ProvinceSettings
from nghitruong.province.status import ProvinceStatus

if TYPE_CHECKING:
    from nghitruong.province.actions import Action

TIMEOUT_SECONDS = 180.0  # reading a list may take a while
START_SECONDS = 30.0
POLL_SECONDS = 0.25


class ProvinceClient:
    def __init__(self, settings: ProvinceSettings, language: str = "vi") -> None:
        self._settings = settings
        self._language = language

    def status(self) -> ProvinceStatus:
        return msgspec.json.decode(self._request("GET", "/"), type=ProvinceStatus)

    def sign_in_link(self) -> str:
        return self._request("POST", "/link").decode()

    def set_up_link(self, login: str) -> str:
        return self._request("POST", "/account", login.encode()).decode()

    def close_account(self, login: str) -> None:
        self._request("DELETE", "/account", login.encode())

    def perform(self, action: Action) -> ProvinceStatus:
        """Return the state once all tasks have ended. They go on if we are interrupted."""
        answer = self._request("POST", "/", msgspec.json.encode(action))
        return self.wait(msgspec.json.decode(answer, type=ProvinceStatus))

    def wait(self, status: ProvinceStatus) -> ProvinceStatus:
        with progress.step("province.working", status.pending) as step:
            while status.pending:  # the server limits the time of each task
                time.sleep(POLL_SECONDS)
                status = self.status()
                step.update(max(0, step.total - status.pending), step.total)
        return status

    def _wait_for_start(self) -> bool:
        """`systemctl start` returns before the server listens."""
        began = time.monotonic()
        with progress.step("province.waiting_for_server"):
            while not self._is_listening():
                patience = START_SECONDS if self._is_starting() else 0
                if time.monotonic() - began >= patience:
                    return False
                time.sleep(POLL_SECONDS)
        return True

    def _is_listening(self) -> bool:
        with socket.socket(socket.AF_UNIX) as probe:
            probe.settimeout(POLL_SECONDS)
            failure = probe.connect_ex(str(self._settings.control_socket))
        return failure not in (errno.ENOENT, errno.ECONNREFUSED)

    def _is_starting(self) -> bool:
        """systemd makes the sockets' folder at once, and removes it when the service stops."""
        settings = self._settings
        is_bare = os.path.isdir(settings.sockets_dir) and not os.path.exists(
            settings.control_socket
        )
        return is_bare or is_locked(settings.folder)

    def _request(self, method: str, path: str, content: bytes | None = None) -> bytes:
        transport = httpx2.HTTPTransport(uds=str(self._settings.control_socket), verify=False)
        params = {"language": self._language, "actor": shell_user().actor}
        not_running = UserError("province.not_running", folder=str(self._settings.folder))
        if not self._wait_for_start():
            raise not_running
        try:
            with httpx2.Client(transport=transport, timeout=TIMEOUT_SECONDS) as client:
                url = f"http://province{path}"
                answer = client.request(method, url, params=params, content=content)
        except httpx2.TransportError as error:
            raise not_running from error
        if answer.status_code == httpx2.codes.CONFLICT:
            raise UserError(answer.text)
        if answer.is_error:
            raise UserError("province.bad_form")
        return answer.content
