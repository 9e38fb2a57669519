"""Reads the portal's pages as text, and publishes variants of the session."""

from datetime import date

from lxml import html
from msgspec.structs import replace

from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS
from tests.office.public.publishing.published import published
from tests.portal.public import Public


class Reader:
    def __init__(self, public: Public) -> None:
        self.street, self.guest = public.street, public.guest()
        self.session = published(self.street.house)

    def read(self, path: str, part: str = "//main") -> str:
        assert self.status(path) == 200, path
        return self.part(part)

    def status(self, path: str) -> int:
        return self.guest.open(path).status_code

    def all(self, part: str) -> list:
        return html.fromstring(self.guest.page).xpath(part)

    def part(self, part: str) -> str:
        return " ".join(" ".join(self.all(f"{part}//text()")).split())

    def publish(self, shows_at: int = 0, **changes: object) -> None:
        made = replace(self.session, **changes)
        draft = editions.EditionDraft(title=made.name, day=date(2026, 12, 8), content=made)
        with self.street.change() as tx:
            editions.publish(tx, SESSIONS, str(made.id), draft, shows_at)
