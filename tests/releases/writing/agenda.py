"""Lets each module that can put a matter on an agenda do so."""

from datetime import timedelta
from urllib.parse import urljoin

from office.oversight.draft_board import operations as drafts
from office.oversight.proceedings.agenda import AgendaUpdater
from office.sessions.session.agenda import agenda_items
from tests.releases.writing.matters import FOR_MEETING, FOR_SESSION, today_of
from tests.releases.writing.sessions import APPRAISAL_HELD, COMING, FIRST, STANDING

QUESTIONING = APPRAISAL_HELD + 1
SESSION = f"/office/sessions/{COMING}"
# The page of the act with the second finding, in today's demonstration.
ACT = "/office/library/n24"
PROPOSAL = "Quy định mức hỗ trợ giống cây lâm nghiệp"


def place_items(office):
    """Return a manifest entry for each new item. `path` is the page of its subject."""
    entries = [*_carry_conclusions(office), *_plan_standing_meeting(office)]
    for module, session, page, step, fields in buttons(today_of(office).year):
        before = office.meeting(session).items
        office.send(page, urljoin(f"{page}/", step), **fields)
        [item] = (item for item in agenda_items(office.meeting(session)) if item.id not in before)
        entries.append(_entry(module, page, session, item))
    return entries


def buttons(year, act=ACT, contested=(FOR_SESSION, FOR_MEETING)):
    coming, programmes = {"session": str(COMING)}, "/office/supervision/programmes"
    questions, finding = "/office/written-questions", "/office/legal-review/findings/2"
    return (
        ("draft_board", COMING, f"{SESSION}/drafts", "take", {"draft": "4", "item": None}),
        ("questioning_plan", COMING, f"{SESSION}/questioning/resolution", "file", {}),
        ("ledger", COMING, f"{SESSION}/follow-up", "agenda", {}),
        ("minutes", COMING, f"/office/sessions/{FIRST}/minutes", "carry", {}),
        ("supervision/programme", COMING, f"{programmes}/{year + 1}/council", "agenda", coming),
        ("supervision/changes", COMING, f"{programmes}/{year}/council", "changes", {}),
        ("legal_review/standing", STANDING, act, f"{finding}/agenda/{STANDING}", {}),
        ("legal_review/council", COMING, act, f"{finding}/agenda/{COMING}", {}),
        ("written_questions/session", COMING, f"{questions}/{contested[0]}", "agenda", coming),
        (
            "written_questions/meeting",
            QUESTIONING,
            f"{questions}/{contested[1]}",
            "agenda",
            {"session": str(QUESTIONING)},
        ),
    )


def _entry(module, path, session, item):
    return {"kind": module, "path": path, "session": session, "item": item.id, "title": item.title}


def _carry_conclusions(office):
    """The hub itself lists a body's open conclusions on its next agenda."""
    before = office.meeting(STANDING).items
    AgendaUpdater(office.app.site).poll()
    item = next(item for item in agenda_items(office.meeting(STANDING)) if item.id not in before)
    yield _entry("proceedings", f"/office/meetings/{STANDING}", STANDING, item)


def _plan_standing_meeting(office):
    """The form of a new meeting proposes what waits for the Standing Committee."""
    today = today_of(office)
    registration = {"title": PROPOSAL, "kind": "normative", "submitter": "UBND tỉnh"}
    with office.change() as tx:
        id = drafts.register(tx, drafts.Registration(**registration, registered_on=today))
    day = f"{today + timedelta(days=20):%d/%m/%Y}"
    form = "/office/meetings/new?body=standing%3A23"
    office.send(form, day=day, purpose="questioning", venue="Phòng 1")
    proposed = {
        "draft_board/decision": (f"/office/drafts/{id}", PROPOSAL[1:]),
        "written_questions/objection": ("/office/written-questions/2", "Xem xét kiến nghị"),
        "legal_review/proposed": (ACT, "01/2026/NQ-HĐND"),
    }
    for module, (path, words) in proposed.items():
        [item] = (item for item in agenda_items(office.meeting(QUESTIONING)) if words in item.title)
        yield _entry(module, path, QUESTIONING, item)
