"""Fills a council, does its heavy work, and prints each kind's longest write transaction as JSON.

`locks.py` also runs this in earlier commits, so it imports only what they have too.
"""

import gc
import json
import random
import sys
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from functools import partial
from io import BytesIO
from itertools import product
from multiprocessing import get_context
from pathlib import Path
from time import perf_counter, thread_time
from types import SimpleNamespace
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Engine, event, select

from bench import petitions, tasks
from db.engine import write
from hub import settings
from hub.clock import localtime, machine_time
from hub.meeting.people import Role
from nghitruong.__main__ import GC_THRESHOLD
from nghitruong.demo.office.registers import CLERK
from office.decisions.library.act_import.operations import import_file
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.kit.imports.draft import ImportDraft
from office.kit.imports.draft_store import DraftStore
from office.kit.jobs import Job, JobKind
from office.kit.jobs.kinds import Interrupted
from office.kit.jobs.tables import jobs
from office.kit.registry import job_kinds
from office.kit.search.index import index
from office.public.publishing import views
from office.public.publishing.petitions.offers import KIND
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.tables import pages, renditions

PETITIONS, LETTERS, TASKS, PAGES = 5_000, 1_000, 3_000, 50_000
WORDS, WORDS_A_PAGE = 6_000, 300
ARTICLES, REPEALED, PAPER_PAGES = 700, 200, 700
PAGE_ROWS, FILE_ROWS = 100, 10_000  # the most that a page stores itself, and that a file may have
READ_ROWS = 200  # reading a whole file takes up to a minute, without the lock
# A heading and a row for each list. An earlier commit may lack a list's import.
TABLES = {
    "petitions": (
        "Ngày nhận;Nội dung;Cơ quan giải quyết;Kết quả trả lời",
        "5/3/2024;Đề nghị {text};Sở Y tế;{text}",
    ),
    "letters": (
        "Số đơn;Ngày nhận đơn;Họ tên, địa chỉ người gửi;SĐT;Phân loại đơn;Tóm tắt nội dung đơn",
        "{number};5/3/2024;Lê Thị Hoa, thôn {number};09{number:08};Khiếu nại;{text}",
    ),
    "tasks": ("Nhiệm vụ;Cơ quan chủ trì;Ngày giao;Thời hạn", "{text};Sở Y tế;5/3/2024;5/4/2024"),
    "old_cases": (
        "Mã;Ngày gửi;Nội dung;Người phản ánh;Điện thoại;Đơn vị xử lý;Trạng thái",
        "PA-{number};5/3/2024;{text};Lê Thị Hoa;09{number:08};Sở Y tế;Đang xử lý",
    ),
    "guests": ("Họ và tên;Cơ quan;Ngày", "Khách {number};Sở Y tế;5/3/2024"),
}
SYLLABLES = ["".join(it) for it in product("bcdđhlmnstvx", "aáàảạêếềiíoóôốơờuúưứ", "mnpt")]
DAYS_LATER = (0, 45, 6 * 365)  # when deadlines, and then retention periods, have passed
DAY = 86_400 * 10**6
JOB_SECONDS = 2  # of CPU, after which a job's further transactions would only repeat
LEFT_OUT = ("backups.", "exchange.", "redaction.", "transcripts.")  # need other programs


class Holds:
    """Keeps the longest write transaction of each `work`: milliseconds, CPU and statements."""

    def __init__(self, office: Engine) -> None:
        self.work = ""
        self.longest: dict[str, tuple[int, int, int]] = {}
        self._began: tuple[float, float] | None = None
        self._statements = 0
        event.listen(office, "after_cursor_execute", self._on_statement)
        event.listen(office, "checkin", self._on_release)  # after the commit and its checkpoint

    def _on_statement(self, connection: Connection, _: object, statement: str, *__: object) -> None:
        self._statements += 1
        if statement == "BEGIN IMMEDIATE":
            self._began, self._statements = (perf_counter(), thread_time()), 0
            connection.info["writes"] = True

    def _on_release(self, _: object, record: Any) -> None:
        if record.info.pop("writes", False) and self._began:
            wall, cpu = perf_counter() - self._began[0], thread_time() - self._began[1]
            hold = round(1000 * wall), round(1000 * cpu), self._statements
            self.longest[self.work] = max(hold, self.longest.get(self.work, hold))


def add_pages(office: Engine, count: int) -> None:
    """Add a full-text index of made-up pages, which an erasure rewrites like the product's own."""
    chance, words = random.Random(3), [f"t{number}" for number in range(WORDS)]
    with write(office) as connection:
        connection.exec_driver_sql("CREATE VIRTUAL TABLE made_pages USING fts5(terms, content='')")
        for _ in range(count):
            page = " ".join(chance.choices(words, k=WORDS_A_PAGE))
            connection.exec_driver_sql("INSERT INTO made_pages VALUES (?)", (page,))


def publish_petitions(office: Engine) -> None:
    """Publish them in one action, though the overview lists only 50 on a page."""
    site = SimpleNamespace(office=office)
    request: Any = SimpleNamespace(site=site, acting_user=CLERK, now=machine_time(), form={})
    offers = list(KIND.offers(request))
    seen = {offer.key: offer.draft.digest for offer in offers if offer.draft}
    views._publish(request, KIND, offers, seen, seen)


def made_text(chance: random.Random, syllables: int) -> str:
    return " ".join(chance.choices(SYLLABLES, k=syllables))


def import_act(office: Engine, chosen: settings.Settings, articles: list[str]) -> None:
    heading = ["HỘI ĐỒNG NHÂN DÂN TỈNH AN HÒA", f"Số: {len(articles)}/2024/NQ-HĐND", "NGHỊ QUYẾT"]
    body = (f"Điều {number}. {text}" for number, text in enumerate(articles, 1))
    import_file(office, chosen, CLERK, BytesIO("\n\n".join([*heading, *body]).encode()), "act.txt")


def import_code(office: Engine, chosen: settings.Settings, articles: int) -> None:
    """Import an act as long as the Civil Code."""
    chance = random.Random(4)
    import_act(office, chosen, [f"{made_text(chance, 250)}." for _ in range(articles)])


def import_repeal(office: Engine, chosen: settings.Settings, acts: int) -> None:
    """Import a resolution that repeals many, as after a merger of provinces."""
    cited = (f"{number}. Nghị quyết số {number}/2012/NQ-HĐND về phí." for number in range(1, acts))
    import_act(office, chosen, ["\n\n".join(["Bãi bỏ các nghị quyết sau:", *cited])])


def add_paper(office: Engine, chosen: settings.Settings, count: int) -> int:
    """Store and index the pages of a long paper, and return its rendition."""
    chance, picture = random.Random(5), save_file(office, chosen, BytesIO(b"page"), machine_time())
    same = {"picture": picture, "thumbnail": picture, "width": 1, "height": 1, "scanned": False}
    with write(office) as connection:
        new = renditions.insert().values(name="paper.pdf", state="ready", pages=count)
        rendition: int = connection.execute(new.returning(renditions.c.id)).scalar_one()
        add = pages.insert().values(rendition=rendition, **same).returning(pages.c.id)
        for number in range(1, count + 1):
            text = made_text(chance, 500)
            words = [[word, 100, 100, 40, 20] for word in text.split()]
            row = {"number": number, "text": text, "paragraphs": [words]}
            index(connection, pages, connection.scalar(add, row))
    return rendition


def clerks_request(office: Engine, chosen: settings.Settings, path: str) -> Any:
    """Return as much of a page's request as an import uses."""
    user = SimpleNamespace(path=path, language="vi", address="", session=True)
    user.roles, user.posts, user.hidden_meetings = frozenset(Role), tuple, frozenset
    return SimpleNamespace(
        site=SimpleNamespace(office=office, auth=SimpleNamespace(settings=chosen)),
        user=user,
        session=SimpleNamespace(person=CLERK.actor),
        acting_user=CLERK,
        now=machine_time(),
        today=localtime(machine_time()).date(),
        path={},
        form={},
        form_lists={},
        redirect=str,
    )


def read_table(reader: Any, name: str, count: int) -> ImportDraft:
    """Return the draft of a made-up table. Beyond `READ_ROWS`, its rows are repeated."""
    (heading, row), chance, read = TABLES[name], random.Random(count), min(count, READ_ROWS)
    rows = (row.format(number=count + at, text=made_text(chance, 30)) for at in range(read))
    draft: ImportDraft = reader.read(
        ImportDraft(name="a.csv"), "\n".join([heading, *rows]).encode()
    )
    if len(draft.records) != read:
        raise ValueError(f"{name}: some rows were refused: {draft.problems[:3]}")
    times = count // read
    return replace(
        draft,
        grids=draft.grids * times,
        review=replace(draft.review, rows=draft.review.rows * times),
        records={f"{id}.{at}": it for at in range(times) for id, it in draft.records.items()},
    )


def import_table(office: Engine, chosen: settings.Settings, name: str, count: int) -> None:
    """Upload a table, store its rows, and begin the job that this queues."""
    kind: Any = job_kinds()[f"{name}.importing"]
    importer = kind.run.__self__.steps["add"].__self__
    if count == PAGE_ROWS:
        count = getattr(importer, "rows_at_once", count)
    request = clerks_request(office, chosen, f"/{name}/{count}")
    draft = read_table(importer.reader(request), name, count)
    drafts = getattr(importer, "_drafts", partial(DraftStore, kind=importer._draft_key))
    with write(office) as connection:
        request.path["draft"] = str(drafts(connection, request).add(draft))
    request.form["seen"] = draft.mark
    importer._store(request)
    with office.connect() as connection:
        queued = connection.scalars(select(jobs.c.args).filter_by(kind=kind.name)).all()
    for args in queued:
        run_job(office, chosen, kind, machine_time(), getattr(kind, "load_args", dict)(args))


def run_job(
    office: Engine, chosen: settings.Settings, kind: JobKind, now: int, args: object = None
) -> None:
    deadline = thread_time() + JOB_SECONDS

    def progress(*_: int) -> None:
        if thread_time() > deadline:
            raise Interrupted

    job: Job[Any] = Job(
        id=0,
        args=args or {},
        owner=CLERK.actor if args else None,
        done=0,
        now=now,
        office=office,
        settings=chosen,
        progress=progress,
    )
    with suppress(Interrupted):
        kind.run(job)


def main(folder: Path, share: int) -> None:
    gc.set_threshold(GC_THRESHOLD)
    chosen = settings.load(folder, {"NGHITRUONG_TLS": "false"})
    for fill in (
        partial(petitions.fill, chosen, PETITIONS // share, LETTERS // share),
        partial(tasks.fill, chosen, TASKS // share),
    ):
        with ProcessPoolExecutor(1, get_context("fork")) as apart:  # each locks the folder for good
            apart.submit(fill).result()
    office = open_office(folder)
    add_pages(office, PAGES // share)
    paper = add_paper(office, chosen, PAPER_PAGES // share)
    holds = Holds(office)
    works: dict[str, Callable[[], object]] = {
        "publishing": partial(publish_petitions, office),
        "erasing": partial(erase, office, chosen, paper),
        "long_act": partial(import_code, office, chosen, ARTICLES // share),
        "repealing_act": partial(import_repeal, office, chosen, REPEALED // share),
    }
    for holds.work, work in works.items():
        work()
    periodic = [it for it in job_kinds().values() if it.every and not it.name.startswith(LEFT_OUT)]
    for days in DAYS_LATER:
        for kind in periodic:
            holds.work = kind.name
            run_job(office, chosen, kind, machine_time() + days * DAY)
    # Imports come last, since their rows would add to the other jobs' work.
    for name, count in product(TABLES, (PAGE_ROWS, FILE_ROWS // share)):
        holds.work = f"{name}.importing"
        if holds.work in job_kinds():
            import_table(office, chosen, name, count)
    print(json.dumps(holds.longest))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
