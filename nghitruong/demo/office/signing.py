"""A notice of the made-up council that waits for the chair's signature."""

from msgspec import Struct

from hub.auth.audit import ActingUser
from hub.meeting.base import HALL
from hub.web.users import Site
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.rendering import paper_mark
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.series import NOTICE
from office.papers.paperwork.submitting import submit_typeset, typeset
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import place_of

BY = ActingUser("VP01", "")
SUBJECT = "notice:demonstration"
TITLE = "Về việc tiếp xúc cử tri sau kỳ họp"
CAPACITY = "TM. THƯỜNG TRỰC HĐND\nCHỦ TỊCH"
RECIPIENTS = ("Các Tổ đại biểu HĐND tỉnh", "Ủy ban MTTQ Việt Nam tỉnh", "Lưu: VT")
TEXT = (
    "Thường trực Hội đồng nhân dân tỉnh thông báo việc tiếp xúc cử tri sau kỳ họp như sau:",
    "1. Các Tổ đại biểu phối hợp với Ủy ban Mặt trận Tổ quốc Việt Nam các xã, phường tổ chức "
    "tiếp xúc cử tri trong thời hạn 15 ngày kể từ ngày bế mạc kỳ họp.",
    "2. Đại biểu báo cáo kết quả kỳ họp, phổ biến các nghị quyết đã được thông qua và thông tin "
    "việc giải quyết kiến nghị của cử tri.",
    "3. Tổ trưởng gửi bản tổng hợp ý kiến, kiến nghị về Thường trực Hội đồng nhân dân tỉnh chậm "
    "nhất 05 ngày sau buổi tiếp xúc cuối cùng./.",
)


class NoticeArgs(Struct, frozen=True):
    session: int
    council: str
    name: str  # the chair's
    person: str
    mark: str


def add_demo_notice(site: Site) -> None:
    meeting = site.at_hand()
    chair = meeting.people[meeting.rooms[HALL].presiding or ""]
    about = NoticeArgs(
        site.sessions.current() or 1,
        meeting.session.council,
        chair.name,
        chair.id,
        paper_mark(meeting, "vi"),
    )
    with change(site.office, BY, site.now()) as tx:
        enqueue(tx.connection, DEMO_NOTICE, about)


def _submit(job: Job[NoticeArgs]) -> None:
    council, chair = (
        job.args.council,
        Signer("chair", CAPACITY, job.args.name, job.args.person),
    )
    notice = Official(
        kind="THÔNG BÁO",
        title=TITLE,
        council=council,
        place=place_of(council),
        blocks=tuple(map(Paragraph, TEXT)),
        signers=(chair,),
        recipients=RECIPIENTS,
        mark=job.args.mark,
        made_at=job.now,
    )
    files = typeset(job.office, job.settings, notice, NOTICE)
    title = f"Thông báo {TITLE[0].lower()}{TITLE[1:]}"
    with change(job.office, BY, job.now) as tx:
        if not active_edition(tx.connection, SUBJECT):
            submit_typeset(tx, files, SUBJECT, "", session=job.args.session, title=title)


DEMO_NOTICE = JobKind("signing.demo_paper", _submit, args=NoticeArgs, quiet=True)
