"""What `test_mail.py` shares with other tests."""

from collections.abc import Iterator
from contextlib import ExitStack
from email import message_from_bytes, policy

import pytest
from aiosmtpd.controller import Controller

from hub.settings import Settings
from tests.support.ports import free_port

ADDRESS = "lam@example.test"


class MailServer(ExitStack):
    def __init__(self) -> None:
        super().__init__()
        self.mails, self.answer = [], "250 OK"
        self.settings = Settings(
            origins=("https://hdnd.example.test",),
            smtp_host="127.0.0.1",
            smtp_port=free_port(),
            smtp_security="none",
            smtp_from="vp@example.test",
        )

    def start(self, **options: object) -> None:
        where = "127.0.0.1", self.settings.smtp_port
        controller = Controller(self, *where, server_hostname="mail", ready_timeout=30, **options)
        controller.start()
        self.callback(controller.stop)

    async def handle_DATA(self, server, session, envelope) -> str:
        assert envelope.rcpt_tos == [ADDRESS]
        if self.answer.startswith("250"):
            self.mails.append(message_from_bytes(envelope.content, policy=policy.default))
        return self.answer


@pytest.fixture
def smtp() -> Iterator[MailServer]:
    with MailServer() as server:
        yield server
