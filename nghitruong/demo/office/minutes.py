"""Three changes by hand in the demonstration's minutes. A job makes them: it reads the journal."""

from db.engine import write
from hub.auth.audit import ActingUser
from hub.web.users import Site
from office.decisions.record.loader import account_in
from office.decisions.record.minutes import operations
from office.decisions.record.minutes.operations import ParagraphEdit
from office.decisions.record.minutes.queries import minutes_of
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.papers.paperwork.signers import secretaries
from office.text.official.document import Paragraph

ADDED = (
    ("speech:", "Đại biểu đề nghị làm rõ nguồn vốn.", "Ghi theo ý, đại biểu đã xem và đồng ý."),
    ("presented:", "Đại biểu đã nhận đủ tài liệu trước phiên họp.", "Theo ý kiến của Chủ tọa."),
    ("venue", "Phiên khai mạc được truyền hình trực tiếp.", "Theo kế hoạch tuyên truyền."),
)


def add_demo_edits(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, EDIT, SessionArgs(site.sessions.current() or 1))


def _edit(job: Job[SessionArgs]) -> None:
    account = account_in(job.settings, job.office, job.args.session)
    secretary = next((person.id for person in secretaries(account.export)), "")
    with change(job.office, ActingUser(secretary, ""), job.now) as tx:
        minutes = minutes_of(tx.connection, account, job.settings.language)
        for start, words, reason in ADDED:
            entry = next(
                (element for element in minutes.entries if element.paragraph.key.startswith(start)),
                None,
            )
            if entry and not entry.hand:
                wish = ParagraphEdit(
                    entry.paragraph.key, Paragraph(f"{entry.paragraph.text} {words}"), entry.seen
                )
                operations.save_edits(tx, minutes, [wish], reason)


EDIT = JobKind("minutes.demo_edits", _edit, args=SessionArgs, quiet=True)
