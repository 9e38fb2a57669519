"""Issues one of the made-up council's resolutions, and publishes what has come of its work."""

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import Connection, select

from db.engine import write
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office import tasks_sources as giving
from nghitruong.demo.office.outcomes_additions import (
    Files,
    enter_guidance,
    enter_texts,
    enter_titles,
    files_for,
    prove,
)
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.tables import answers
from office.casework.tasks import reports
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import tasks
from office.decisions.record.resolutions.store import find_resolution, subject_of
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.rights.bodies import Body
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.signing.operations import Signing
from office.public.publishing.conclusions import offers as conclusions
from office.public.publishing.conclusions.public import CONCLUSIONS
from office.public.publishing.editions import publish
from office.public.publishing.petitions import drafts as petitions
from office.public.publishing.petitions.offers import draft_of as petition_draft
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises import drafts as promises
from office.public.publishing.promises.offers import draft_of as promise_draft
from office.public.publishing.promises.shapes import PROMISES
from office.public.publishing.resolutions import drafts as resolutions
from office.public.publishing.resolutions.offers import draft_of as resolution_draft
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.text.official.document import Official
from office.text.official.files import official_pdf
from office.text.privacy.detection import flagged_kinds

ITEM = giving.ARTICLE.partition(":")[0]  # the resolution that has tasks
REPORTS = {  # by how a task's title begins
    "Công khai tiến độ": (
        Status.DONE,
        "Đã mở chuyên mục trên cổng của tỉnh, đăng đủ 46 kiến nghị.",
    ),
    "Hoàn thành kè chống": (Status.PARTLY_DONE, "Đã chọn nhà thầu mới và bàn giao mặt bằng."),
}
PROVEN = {  # what its minutes are of, and whether it has a photo
    "Công khai tiến độ": ("Kiểm tra chuyên mục kiến nghị của cử tri", False),
    "Hoàn thành kè chống": ("Bàn giao mặt bằng thi công kè", True),
}


def add_demo_outcomes(site: Site) -> None:
    with write(site.office) as connection:
        _later(connection, site.sessions.current() or 1)


def _later(connection: Connection, session: int) -> None:
    enqueue(connection, MAKE, SessionArgs(session), at=queue_time(connection) + giving.PAUSE)


def _make(job: Job[SessionArgs]) -> None:
    first = select(jobs.c.id).where(jobs.c.kind == giving.MAKE.name, jobs.c.state.in_(ACTIVE))
    with write(job.office) as connection:
        if connection.scalar(first):
            _later(connection, job.args.session)
            return
    _issue(job, job.args.session)
    files = {
        start: files_for(job, subject, REPORTS[start][1], photo=photo)
        for start, (subject, photo) in PROVEN.items()
    }
    seen = files_for(job, "Kiểm tra hiện trường", "Đã kiểm tra nơi cử tri nêu.", photo=False)
    with change(job.office, CLERK, job.now) as tx:
        _report(tx, files)
        for answer in tx.connection.execute(petitions.GIVEN.limit(3)).all():
            prove(tx, answer.id, seen, answers)
        enter_texts(tx.connection)
        enter_titles(tx.connection)
        enter_guidance(tx.connection)
        for resolution in resolutions.drafts(tx.connection, localtime(job.now).date()):
            publish(tx, RESOLUTIONS, resolution.key, resolution_draft(resolution))
        for promise in promises.drafts(tx.connection):
            publish(tx, PROMISES, promise.key, promise_draft(promise))
        for conclusion in conclusions.drafts(tx.connection):
            if conclusion.tasks:
                publish(tx, CONCLUSIONS, conclusion.key, conclusions.draft_of(conclusion))
        for petition in petitions.drafts(tx.connection)[1:]:  # the newest waits for the visitor
            if not flagged_kinds([petition.text]):
                publish(tx, PETITIONS, petition.key, petition_draft(petition))


def _report(tx: Change, files: dict[str, Files]) -> None:
    unreported = select(tasks).where(tasks.c.subject != "", tasks.c.reported_on.is_(None))
    for start, (claim, text) in REPORTS.items():
        for task in tx.connection.execute(unreported.where(tasks.c.title.startswith(start))).all():
            said: reports.ReportContent = {
                "claim": claim,
                "text": text,
                "notation": f"{870 + task.id}/BC",
            }
            report = reports.draft(tx, task.id, Body(task.body, task.unit), on_paper=True, **said)
            prove(tx, report, files[start])
            reports.send(tx, report)
            reports.judge(tx, report, accepted=True)


def _issue(job: Job, session: int) -> None:
    """Issue it as signed in ink, unless the visitor has been quicker."""
    with job.office.connect() as connection:
        row = find_resolution(connection, session, ITEM)
        paper = operations.active_edition(connection, subject_of(session, ITEM))
        if not (row and paper and paper.state == operations.State.SIGNING):
            return
        free = next_number(connection, paper.series, localtime(job.now).date(), paper.drafter)
    dated = replace(convert(row.locked, Official), number=free.notation, day=free.day.isoformat())
    scan = Signing(job.office, job.settings, CLERK, job.now).keep(official_pdf(dated))
    with change(job.office, CLERK, job.now) as tx:
        operations.number_on_paper(tx, paper.id, free)
        operations.issue_scan(tx, paper.id, scan)


MAKE = JobKind("outcomes.demo", _make, args=SessionArgs)
