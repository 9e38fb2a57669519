"""Issued papers of the held sample meetings. Minutes, a plan and a notice stay drafts."""

from datetime import timedelta
from functools import partial
from io import BytesIO

from msgspec import Struct
from msgspec.structs import replace

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.kinds import ItemKind
from hub.meeting.state.host_state import BodyKind, MeetingPurpose
from hub.web.users import Site
from nghitruong.demo.office.meetings import CLERK, demo_meeting
from office.decisions.record.loader import strictly_open_account
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, enqueue
from office.oversight.proceedings.appraisals import AppraisalTarget, set_target
from office.oversight.proceedings.drafts import (
    MeetingPaperDraft,
    load_draft,
    save_fragment,
    submit_draft,
)
from office.oversight.proceedings.papers import TYPES, Kind, MeetingPaperKey
from office.oversight.proceedings.tables import surveys
from office.papers.outgoing.operations import issue_scan, number_on_paper
from office.papers.outgoing.series import next_number
from office.papers.paperwork.submitting import Typeset
from office.text.official.files import MAKERS

BY = ActingUser(CLERK, "")
WRONG_VENUE = "Địa điểm: Phòng họp số 2."


class IssueArgs(Struct, frozen=True):
    session: int
    kind: Kind
    item: str
    about: str


def add_demo_papers(site: Site) -> None:
    committee = demo_meeting(site, BodyKind.COMMITTEE, MeetingPurpose.APPRAISAL)
    appraisal = MeetingPaperKey(committee, Kind.APPRAISAL, "1")
    papers = {
        MeetingPaperKey(demo_meeting(site, BodyKind.STANDING), Kind.CONCLUSIONS): "",
        MeetingPaperKey(
            demo_meeting(site, BodyKind.STANDING, MeetingPurpose.HEARING), Kind.HEARING
        ): "",
    }
    drafts = [
        item
        for item in site.at_hand().items.values()
        if item.kind in (ItemKind.DRAFT_RESOLUTION, ItemKind.VOTE) and "dự toán" in item.title
    ]
    with change(site.office, BY, site.now()) as tx:
        for draft in drafts[:1]:
            target = AppraisalTarget(site.sessions.current() or 0, draft.id, "", "")
            set_target(tx, appraisal, target, opens_file=True)
            papers[appraisal] = draft.title
        for paper, about in papers.items():
            enqueue(tx.connection, ISSUE, IssueArgs(*paper, about))
        tx.insert(
            surveys,
            session=demo_meeting(site, BodyKind.STANDING, MeetingPurpose.HEARING, held=False),
            day=localtime(site.now()).date() + timedelta(days=28),
            topic="Hồ sơ quyết toán các dự án hoàn thành từ năm trước",
            hosts="Sở Tài chính\nSở Xây dựng",
            members="Phó Chủ tịch HĐND tỉnh, Trưởng đoàn\nTrưởng Ban Kinh tế - Ngân sách",
        )


def _issue(job: Job[IssueArgs]) -> None:
    """The hearing's conclusions first name the wrong room, and a correction follows."""
    paper = MeetingPaperKey(job.args.session, job.args.kind, job.args.item)
    account = strictly_open_account(job.settings, job.office, paper.session)
    load = partial(load_draft, paper=paper, account=account, about=job.args.about)
    for correct in (False, True) if paper.kind is Kind.HEARING else (False,):
        with change(job.office, BY, job.now) as tx:
            draft = load(tx.connection, correct=correct)
            if paper.kind is Kind.HEARING and not draft.locked:
                save_fragment(tx, draft, "venue", None if correct else WRONG_VENUE)
                draft = load(tx.connection, correct=correct)
        if draft.standing is None or (correct and draft.differs):
            _issue_in_ink(job, draft)


def _issue_in_ink(job: Job, draft: MeetingPaperDraft) -> None:
    """A paper signed in ink needs no keys."""
    with job.office.connect() as connection:
        series = draft.issuer.series(TYPES[draft.paper.kind])
        allotment = next_number(connection, series, localtime(job.now).date())
    official = draft.official({}, draft.recipients, job.now)
    official = replace(official, number=allotment.notation, day=str(allotment.day))
    files = {
        kind: save_file(job.office, job.settings, BytesIO(make(official)), job.now)
        for kind, make in MAKERS.items()
    }
    with change(job.office, BY, job.now) as tx:
        id = submit_draft(tx, draft, Typeset(official, draft.series, files["pdf"], files["docx"]))
        number_on_paper(tx, id, allotment)
        issue_scan(tx, id, files["pdf"])


ISSUE = JobKind("proceedings.demo_paper", _issue, args=IssueArgs, quiet=True)
