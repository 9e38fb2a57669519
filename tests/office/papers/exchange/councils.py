"""Two councils, each with its own pages, database and worker."""

from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path

from sqlalchemy import Engine, select

from db.engine import OFFICE_FILE, write
from hub.clock import localtime
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.jobs.queue import schedule
from office.kit.jobs.tables import jobs
from office.kit.rights import Actor
from office.papers.exchange.organs.forms import OrganForm
from office.papers.exchange.organs.slice import ORGANS
from office.papers.exchange.outbox import wake
from office.papers.exchange.rounds import ROUND
from office.papers.exchange.tables import PATH, inbox
from office.papers.outgoing import operations
from office.papers.outgoing.series import RESOLUTION, next_number
from office.papers.outgoing.tables import outgoing
from tests.hub.auth.hall import CLERK, THE_HUB
from tests.office.backoffice import BackOffice
from tests.office.papers.registers.desk import OUT, fill
from tests.support.migrated import lay_out

OPAQUE = b"\0\1"  # a text file would be laid out as pages, to look for a stamp: that is slow
NAMES = {"H1.01": "HĐND tỉnh Một", "H2.01": "HĐND tỉnh Hai"}


class Council(BackOffice):
    def __init__(self, folder: Path, office: Engine, code: str, **end: str) -> None:
        self._exchange = {"exchange_organ_id": code, "exchange_poll_seconds": 3600, **end}
        if "exchange_protocol" in end:
            self._exchange["exchange_system_id"] = f"system.{code}"
        super().__init__(folder, office)
        self.code = code
        self.go_to_today()
        self.other = next(name for it, name in NAMES.items() if it != code)
        for it, name in NAMES.items():
            self.know(name=name, code=it, former_code=f"000.{it}")
        with write(office) as connection:
            schedule(connection, [ROUND], self.now)

    def set(self, **changes: object) -> None:
        super().set(**self._exchange | changes)

    def change(self):
        return change(self.office, THE_HUB, self.now)

    def know(self, **typed: str) -> None:
        with self.change() as tx:
            ORGANS.add(tx, Actor(CLERK), OrganForm("vi", typed).data)

    def round(self) -> None:
        self.later(1)
        with write(self.office) as connection:
            wake(connection)
        self.work()
        assert ("given_up",) not in self.rows(jobs, "state")

    def issue(self, title: str, content: bytes = b"", *to: str, **more: object) -> int:
        file = BytesIO(content or OPAQUE + title.encode())
        digest = save_file(self.office, self.doors.settings, file, self.now)
        values = {"series": RESOLUTION, "title": title, "recipients": [*(to or [self.other])]}
        with self.change() as tx:
            paper = operations.enter(tx, values | more, CLERK)
            operations.issue(
                tx, paper, next_number(tx.connection, RESOLUTION, localtime(tx.now).date()), None
            )
            attach(tx, outgoing.name, paper, digest, "toàn văn.pdf" if content else "toàn văn.bin")
        return paper

    def send(self, paper: int, **terms: str) -> int:
        """The one press, on the paper's page in the register."""
        self.clerk.open(f"{OUT}/{paper}").raise_for_status()
        answer = self.clerk.fill_in(f"{PATH}/out/{paper}", **terms)
        assert answer.is_redirect, self.clerk.refusal()
        return paper

    def page_of(self, subject: str, state: str = "waiting") -> str:
        found = select(inbox.c.id).filter_by(subject=subject, state=state)
        with self.office.connect() as connection:
            return f"{PATH}/in/{connection.execute(found).scalar_one()}"

    def press(self, path: str, **typed: str) -> None:
        assert fill(self.clerk, path, **typed).is_redirect, self.clerk.refusal()

    def accept(self, subject: str, **typed: str) -> None:
        self.press(self.page_of(subject), act="accept", **typed)


@contextmanager
def two_councils(folder: Path, office: Engine, **end: str) -> Iterator[tuple[Council, Council]]:
    """The first has the given database, the second a file."""
    (second := folder / "second").mkdir()
    lay_out(second / OFFICE_FILE)
    both = (
        Council(folder, office, "H1.01", **end),
        Council(second, open_office(second), "H2.01", **end),
    )
    try:
        yield both
    finally:
        for one in both:
            one.close()


def rounds(*councils: Council) -> None:
    for one in councils:
        one.round()
