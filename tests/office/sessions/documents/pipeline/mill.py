"""An office whose worker runs in the test's own process, with real children."""

import io
import subprocess
from typing import Any

from sqlalchemy import Engine, Row, select

from db.engine import write
from hub.catalogue import text
from hub.clock import machine_time
from hub.settings import Settings
from office.kit.files.content import save_file, storage_key
from office.kit.files.store import open_store
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from office.sessions.documents.pipeline import render_again, start_rendition
from office.sessions.documents.pipeline.slice import SLICE
from office.sessions.documents.tables import pages, renditions


class Mill:
    def __init__(self, office: Engine, settings: Settings) -> None:
        self.office, self.settings = office, settings

    def start(self, content: bytes, name: str = "tai lieu.pdf") -> int:
        digest = save_file(self.office, self.settings, io.BytesIO(content), machine_time())
        with write(self.office) as connection:
            return start_rendition(connection, digest, name, "C1")

    def work(self) -> int:
        return Worker(self.office, self.settings, SLICE.jobs).run_due()

    def made(self, content: bytes, name: str = "tai lieu.pdf") -> Row[Any]:
        rendition = self.start(content, name)
        self.work()
        return self.row(rendition)

    def again(self, rendition: int, password: str = "") -> Row[Any]:
        with write(self.office) as connection:
            render_again(connection, self.settings, rendition, "C1", password)
        self.work()
        return self.row(rendition)

    def hurry(self) -> None:
        """Let the pauses and leases of all jobs be over."""
        with write(self.office) as connection:
            connection.execute(jobs.update().where(jobs.c.due_at > 0).values(due_at=0))

    def rows(self, table: Any, **having: object) -> list[Row[Any]]:
        with self.office.connect() as connection:
            return [*connection.execute(select(table).filter_by(**having))]

    def row(self, rendition: int) -> Row[Any]:
        return self.rows(renditions, id=rendition)[0]

    def pages(self, rendition: int) -> list[Row[Any]]:
        return sorted(self.rows(pages, rendition=rendition), key=lambda page: page.number)

    def text(self, rendition: int) -> str:
        return "\n".join(page.text for page in self.pages(rendition))

    def file(self, digest: str) -> bytes:
        return b"".join(open_store(self.settings).read(storage_key(digest)))

    def traces(self, *texts: str) -> list[str]:
        """Return the files of the data folder that hold one of some texts, plain or as JSON."""
        forms = [form for one in texts for form in (one.encode(), ascii(one)[1:-1].encode())]
        found = (file for file in self.settings.data_dir.rglob("*") if file.is_file())
        return [file.name for file in found if any(map(_outside(file).__contains__, forms))]


def _outside(file: Any) -> bytes:
    """Read by another process: closing a database's file here would drop SQLite's locks on it."""
    return subprocess.run(["cat", file], capture_output=True).stdout


def said(row: Row[Any]) -> list[str]:
    """Return the ends of a rendition's remarks' keys; each must have its words."""
    assert all(text("vi", remark["key"], **remark["values"]) for remark in row.remarks)
    return [remark["key"].removeprefix("pipeline.") for remark in row.remarks]
