"""Lists every kind of paper, with the page of its draft and the way in which it is submitted."""

import re
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from office.casework.letters import operations as letters
from office.casework.letters.rules import Act
from office.casework.petitions.report.editions import Reports, fingerprint_of_round
from office.casework.petitions.report.figures import usual_round
from office.casework.tasks.escalation.rules import Rung
from office.decisions.personnel.queries import PersonnelBusiness
from office.decisions.record.resolutions.store import path_of
from office.papers.paperwork.drafts import paper_path
from tests.office.forms import filled
from tests.office.papers.registers import desk
from tests.releases.serving import CLERK
from tests.releases.writing import matters
from tests.releases.writing.sessions import (
    APPRAISAL_HELD,
    COMING,
    CURRENT,
    FIRST,
    HEARING,
    HEARING_HELD,
    SECOND_HELD,
    SECRETARY,
    STANDING_HELD,
)

TOPIC_PAPERS = ("topics_call", "topics_compile", "topics_reports", "topics_programme")
ANNEXES = f"/office/sessions/{FIRST}/annexes"
BODIES_PAPERS = {
    "minutes": STANDING_HELD,
    "conclusions": STANDING_HELD,
    "hearing": HEARING_HELD,
    "appraisal-1": APPRAISAL_HELD,
}
LETTERS = {
    Act.TRANSFER: 9,
    Act.GUIDE: 11,
    Act.RETURN: 12,
    Act.FILE: 10,
    Act.URGE: 2,
    Act.OBJECT: 4,
    Act.TELL: 3,
}


class Kind(NamedTuple):
    name: str
    page: str  # of its draft, if it has one before it enters the register
    submit: Callable[..., object]  # takes further fields of its form
    reader: str = CLERK


def list_kinds(office):
    return [
        *_worded(office),
        *_submitted_by_modules(office),
        *_of_sessions(office),
        *_entered(office),
    ]


def _worded(office):
    """Yield the papers of `office.papers.paperwork`."""
    year = matters.today_of(office).year
    with office.office.connect() as connection:
        [matter] = PersonnelBusiness(connection, SECOND_HELD, office.meeting(SECOND_HELD)).matters
        reports = Reports(connection, fingerprint_of_round(usual_round(connection)))
    subjects = {
        "appraisers": f"appraisers:{COMING}-1",
        **{step: f"{step}:{COMING}" for step in TOPIC_PAPERS},
        "question-letter": "question-letter:1",
        "question-ruling": "question-ruling:4",
        "programme/council": f"programme:{year + 1}-council-0",
        "programme/standing": f"programme:{year + 1}-standing-0",
        "programme/committee": f"programme:{year + 1}-{matters.COMMITTEE}-0",
        "programme/change": f"programme:{year}-council-2",
        "programme_plan": f"programme_plan:{year}-standing-0",
        "programme_letter": f"programme_letter:{year + 1}-council-0",
        "supervision_report/month": f"supervision_report:{year}-{matters.COMMITTEE}-1",
        "supervision_report/year": f"supervision_report:{year}-standing-0",
        "coordination": f"coordination:{year}-standing-0",
        "legal-finding": "legal-finding:1",
        "legal-submission": f"legal-submission:2-{COMING}",
        "group-minutes": f"group-minutes:{CURRENT}:to1:i17",
        "written_result": "written_result:1",
        "written_resolution": "written_resolution:1",
        "hearing-plan": f"hearing-plan:{HEARING}",
        "survey": "survey:1",
        "periodic-report": "centre-report:1",
        "supervision/plan": "supervision:5:plan",
        "supervision/notice": "supervision:5:notice",
        "supervision/report": "supervision:2:report",
        "supervision/conclusion": "supervision:4:conclusion",
        "bill": "bill:1",
        "convening": f"convening:{COMING}",
        "voter-meeting": "voter-meeting:40",
        "petitions/report": reports.last.subject if reports.last else reports.next_subject,
        "ratification": matter.requests[0].subject,
    }
    for name, subject in subjects.items():
        page = paper_path(subject)
        yield Kind(name, page, partial(matters.submit_worded, office, page))


def _submitted_by_modules(office):
    def by_form(name, page, step="/submit", **fields):
        return Kind(name, page, partial(office.send, page, page + step, **fields))

    for rung, task in zip(Rung, matters.LATE_TASKS, strict=True):
        page = f"/office/tasks/{task}/escalate/steps/{rung}"
        yield Kind(f"escalation/{rung}", page, partial(_escalate, office, page))
    for kind, petition in (("transfer", 23), ("urging", 17)):
        yield by_form(f"petitions/{kind}", f"/office/petitions/sending/new/{kind}/{petition}", "")
    for name, session in BODIES_PAPERS.items():
        page = f"/office/meetings/{session}/papers/{name}"
        yield by_form(f"proceedings/{name.partition('-')[0]}", page, confirmed="1")


def _escalate(office, page):
    """Fill in the blanks of the template, and submit it."""
    page = office.clerk.follow(office.clerk.open(page))
    office.clerk.open(editor := f"{page}/text")
    words = filled(office.clerk.page, editor).get("text", "")  # none after an upload from Word
    if "……" in words:
        office.send(editor, text=re.sub("…{2,}", "kỳ họp tới", words))
    matters.submit_worded(office, page)


def _of_sessions(office):
    page = f"/office/sessions/{SECOND_HELD}/minutes"
    yield Kind("minutes", page, partial(matters.submit_minutes, office, SECOND_HELD))
    for item, session in (("plain", FIRST), ("normative", SECOND_HELD), ("closed", FIRST)):
        submit = partial(matters.submit_resolution, office, session, item)
        reader = SECRETARY if item == "closed" else CLERK
        yield Kind(f"resolution/{item}", path_of(session, item), submit, reader)
    yield Kind("extract", ANNEXES, partial(_submit_extract, office))


def _submit_extract(office, **fields):
    office.send(ANNEXES, **fields)
    office.work("annexes.submitting")


def _entered(office):
    """Yield the papers that are signed outside, and enter the register only for their number."""
    for act in LETTERS:
        yield Kind(f"letter/{act}", "", partial(_take_step, office, act))
    yield Kind("typed", "", partial(desk.enter, office.clerk, title="Báo cáo công tác quý"))


def _take_step(office, act):
    signed = {"capacity": "TM. Thường trực HĐND", "signer": "Hồ Viết Lực"}
    said = {"body": "Thanh tra tỉnh", "text": "Đề nghị xem xét."}
    with office.change() as tx:
        step = letters.NewStep(act=act, day=matters.today_of(office), **signed, **said)
        letters.take(tx, LETTERS[act], step)
