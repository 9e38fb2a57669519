"""The command's end of the control socket."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

import httpx
import msgspec

from hub import progress
from hub.meeting.base import UserError
from nghitruong.province.status import ProvinceStatus

if TYPE_CHECKING:
    from nghitruong.province.actions import Action
    from nghitruong.province.settings import ProvinceSettings

TIMEOUT_SECONDS = 180.0  # reading a list may take a while
POLL_SECONDS = 0.25


class ProvinceClient:
    def __init__(self, settings: ProvinceSettings, language: str = "vi") -> None:
        self._settings = settings
        self._language = language

    def status(self) -> ProvinceStatus:
        return msgspec.json.decode(self._request("GET", "/"), type=ProvinceStatus)

    def sign_in_link(self) -> str:
        return self._request("POST", "/link").decode()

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

    def _request(self, method: str, path: str, content: bytes | None = None) -> bytes:
        transport = httpx.HTTPTransport(uds=str(self._settings.control_socket), verify=False)
        params = {"language": self._language}
        try:
            with httpx.Client(transport=transport, timeout=TIMEOUT_SECONDS) as client:
                url = f"http://province{path}"
                answer = client.request(method, url, params=params, content=content)
        except httpx.TransportError as error:
            raise UserError("province.not_running", folder=str(self._settings.folder)) from error
        if answer.is_error:
            raise UserError("province.bad_form")
        return answer.content
