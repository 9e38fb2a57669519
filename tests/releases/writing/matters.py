"""Gives the demonstration's council something to write each kind of paper about."""

import re
from datetime import date, timedelta

from sqlalchemy import func, select

from hub.clock import localtime
from hub.meeting.kinds import Choice
from office.casework.letters import operations as letters
from office.casework.letters.rules import Act
from office.casework.tasks import store as tasks
from office.casework.tasks.tables import tasks as task_table
from office.decisions.opinions.decisions import operations as decisions
from office.decisions.opinions.decisions.queries import get_decision
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions import submission
from office.decisions.record.resolutions.store import find_resolution, store_text
from office.decisions.record.resolutions.sync import follow
from office.decisions.record.resolutions.text.fragments import Fragment
from office.oversight.legal_review.operations import FindingText, save_finding
from office.oversight.supervision.year import operations as year
from office.oversight.supervision.year.store import load_programmes
from office.oversight.written_questions import operations as questions
from office.oversight.written_questions.rules import Question, Ruling
from office.papers.paperwork.drafts import paper_path
from tests.office.decisions.record.archive.issued import DRAFT
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.oversight.legal_review import samples
from tests.office.papers.paperwork.in_word import keep_words
from tests.releases.writing import signing
from tests.releases.writing.sessions import (
    CHAIR,
    FIRST,
    SECOND_HELD,
    SECRETARY,
)

COMMITTEE = "2"  # the unit of Ban Pháp chế
LATE_TASKS = (22, 24, 36, 16, 2, 1, 3)  # one for each rung of the ladder
FOR_SESSION, FOR_MEETING = 4, 5  # written questions whose answers are contested


def today_of(office):
    return localtime(office.now).date()


def prepare(office):
    _add_resolution_texts(office)
    _issue_first_minutes(office)
    _add_programmes(office)
    _add_supervisions(office)
    _add_findings(office)
    _add_written_questions(office)
    _declare_written_decision(office)
    _take_up_submissions(office)
    with office.change() as tx:
        tasks.amend(tx, LATE_TASKS[-1], due=today_of(office) - timedelta(days=5))
        for act in (Act.ANSWER, Act.ACCEPT):
            letters.take(
                tx, 3, letters.NewStep(act=act, day=today_of(office), text="Đã giải quyết.")
            )


def submit_worded(office, path):
    """Submit a paper of `paperwork` to its first proposed signer, or to a typed one."""
    keep_words(office.clerk, path)
    typed = {} if '<select id="signer"' in office.clerk.page else {"signer": "Hồ Văn Ký"}
    office.send(path, f"{path}/submit", **typed)


def submit_minutes(office, session, **fields):
    page = f"/office/sessions/{session}/minutes"
    if asked := re.search(r'name="compared"\s+value="([^"]+)"', office.clerk.open(page).text):
        fields["compared"] = asked[1]
    office.send(page, f"{page}/submit", item=None, **fields)
    office.work("minutes.submitting")


def submit_resolution(office, session, item):
    with office.change() as tx:
        chosen = {"session": session, "items": [item], "address": ""}
        enqueue_stored(tx.connection, submission.SUBMIT, chosen, owner=SECRETARY)
    office.work(submission.SUBMIT.name)


def _issue_worded(office, subject):
    submit_worded(office, paper_path(subject))
    signing.issue(office, signing.newest_paper(office))


def _add_resolution_texts(office):
    draft = [Fragment(str(key), block) for key, block in enumerate(DRAFT)]
    for session, item in ((FIRST, "plain"), (FIRST, "closed"), (SECOND_HELD, "normative")):
        account = account_in(office.settings, office.office, session)
        follow(office.office, office.settings, account, office.now)
        with office.change() as tx:
            store_text(tx.connection, find_resolution(tx.connection, session, item).id, draft=draft)


def _issue_first_minutes(office):
    """Extracts quote issued minutes, and the next session approves them."""
    submit_minutes(office, FIRST)
    signing.issue(office, signing.newest_paper(office))


def _add_programmes(office):
    """This year's programmes have a change in draft, and next year's are still to be adopted."""
    today = today_of(office)
    _issue_worded(office, f"programme:{today.year}-council-1")
    rounds = (
        (today.year, "council", 2),
        (today.year, "standing", 0),
        (today.year + 1, "council", 0),
        (today.year + 1, "standing", 0),
        (today.year + 1, COMMITTEE, 0),
    )
    for at, (when, body, number) in enumerate(rounds, 1):
        with office.change() as tx:
            programme = load_programmes(tx.connection, when)[body]
            lead = programme.body
            line = {"kind": lead.kind, "unit": lead.unit, "overseer": lead.unit_name}
            line |= {"title": f"Quản lý rừng phòng hộ khu vực {at}", "bodies": "Sở Tài chính"}
            line |= {"first_day": date(when, 9, 1), "last_day": date(when, 11, 30)}
            line |= {"proposer": "Ban Pháp chế", "reason": "Cử tri kiến nghị nhiều lần."}
            year.propose(tx, programme, **line, state="accepted", round=number)
    _issue_worded(office, f"programme:{today.year}-standing-0")


def _add_supervisions(office):
    for subject in ("supervision:2:report", "supervision:4:conclusion"):
        words = "Việc quản lý còn chậm.\nĐề nghị Sở Tài chính rà soát và báo cáo."
        office.send(f"{paper_path(subject)}/text", text=words)


def _add_findings(office):
    """The demonstration's finding stays a draft. The issuer of a second act does not comply."""
    key = samples.add(office.office)
    with office.change() as tx:
        id = save_finding(tx, int(key[1:]), FindingText(reviewer="standing", **samples.UNLAWFUL))
    _issue_worded(office, f"legal-finding:{id}")
    with office.change() as tx:
        task = tx.connection.scalar(select(func.max(task_table.c.id)))
        tasks.amend(tx, task, due=today_of(office) - timedelta(days=1))


def _add_written_questions(office):
    """The demonstration's questions are not forwarded yet. Four more are answered and contested."""
    for topic in ("Thiếu giáo viên", "Chậm cấp sổ đỏ", "Rác thải ven sông"):
        asked = {"person": "HG027", "asker": office.meeting(FIRST).people["HG027"].name}
        asked |= {"respondent": "Giám đốc Sở Tài chính", "body": "Sở Tài chính", "topic": topic}
        with office.change() as tx:
            id = questions.submit(tx, Question(**asked, text="Bao giờ?", day=today_of(office)))
        _issue_worded(office, f"question-letter:{id}")
        _contest(office, id)
    _rule(office, FOR_SESSION, Ruling.SESSION)
    _issue_worded(office, "question-ruling:2")
    _rule(office, FOR_MEETING, Ruling.MEETING)
    _issue_worded(office, "question-ruling:3")
    [deferred] = office.meeting(SECOND_HELD).questioning.questions
    _contest(office, f"{SECOND_HELD}-{deferred}")
    _rule(office, f"{SECOND_HELD}-{deferred}", Ruling.RESPONSIBILITY)


def _contest(office, key):
    page = f"/office/written-questions/{key}"
    office.send(f"{page}/answer", notation="15/STC-VP", text="Sở sẽ xem xét.")
    office.send(f"{page}/object", objection="Chưa nêu thời hạn.", wish=Ruling.SESSION)


def _rule(office, key, ruling):
    office.send(f"/office/written-questions/{key}/rule", ruling=ruling, ruling_text="Cần làm rõ.")


def _declare_written_decision(office):
    with office.change() as tx:
        decisions.cast(tx, get_decision(tx.connection, 1), CHAIR, Choice.FOR, "", seen=0)
        decisions.declare(tx, get_decision(tx.connection, 1))


def _take_up_submissions(office):
    """One submission becomes a letter, which shares its sender, and another a report."""
    office.send("/office/inbox/2?way=letter")
    office.send("/office/inbox/3?way=report", kind="road", place="Cổng chợ")
