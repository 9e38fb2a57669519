"""A body's papers at a real hub, from the draft to tasks, promises and the council's dossier."""

import time
from datetime import timedelta
from pathlib import Path

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Mark
from hub.meeting.media.call import AnswerGuest, AskToJoin
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.host_state import BodyRules, MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Item
from nghitruong.__main__ import main
from office.documents.operations import mark_paper_item
from office.draft_board.operations import add as add_draft
from office.kit.changes import change
from office.kit.council.workspace import COUNCIL_WORK, DELEGATION_WORK
from office.ledger.rules import Verdict
from office.ledger.verdicts import judged_promises
from office.outgoing.operations import add_signature, issue_scan, number_on_paper
from office.outgoing.recall import recall
from office.outgoing.series import next_number, workspace_of
from office.outgoing.tables import outgoing, signers
from office.proceedings.tables import duties, editions, edits
from office.proceedings.wording import WORDING
from office.supervision import tables as supervision
from office.tasks.operations import cancel
from office.tasks.tables import helpers, tasks
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.documents.papers import papers_in
from tests.office.meetings.council import BUDGET, CONCLUSION, LEGAL, STANDING, Council, opening
from tests.office.secretariat import read_pdf
from tests.office.signing.bureau import ISSUE, shown
from tests.pace import PATIENCE

ARTEFACTS = Path(__file__).parents[3] / "artefacts" / "proceedings"
DRAFT = "Dự thảo Nghị quyết về mức thu phí chợ"
slow = pytest.mark.slow


class Clerk:
    def __init__(self, office, engine):
        self.office = office
        self.engine = engine
        items = (Item(id="7", title=DRAFT), Item(id="8", title="Dự thảo khác"))
        self.council = Council(office, plan(items=items))
        self.today = self.council.now.date()

    def start(self):
        self.office.hub.start()
        self.web = self.office.visitor(CLERK)

    def held(self, body, *commands, **fields):
        planned = self.council.plan(body, **fields)
        script = [(planned.presiding, one) for one in (*commands, CloseSitting(sitting="B1"))]
        return self.office.hub.prepare(planned, *opening(planned), *script)

    def change(self):
        return change(self.engine, ActingUser(CLERK, ""), self.office.hub.clock.now())

    def rows(self, table):
        with self.engine.connect() as connection:
            return connection.execute(select(table).order_by(*table.primary_key)).all()

    def post(self, path, step, key="", **fields):
        assert self.web.open(f"{path}?line={key}").status_code == 200
        self.web.fill_in(f"{path}/{step}", **fields)
        return self.web.refusal()

    def issue(self, path, **fields):
        assert self.post(path, "submit", **fields) == ""
        row = self.rows(outgoing)[-1]
        with self.change() as tx:
            number_on_paper(tx, row.id, next_number(tx.connection, row.series, self.today))
            issue_scan(tx, row.id, row.pdf)
        return self.rows(outgoing)[-1]

    def read(self, path):
        content = self.web.browser.get(f"{path}/file").content
        ARTEFACTS.mkdir(parents=True, exist_ok=True)
        (ARTEFACTS / f"{Path(path).name}.pdf").write_bytes(content)
        return " ".join(read_pdf(content, "-raw").split())

    def agenda(self, number):
        meeting = self.office.meeting(number)
        return [meeting.items[key].title for key in meeting.agenda]


@pytest.fixture
def clerk(office):
    with office.tables() as engine:
        yield Clerk(office, engine)


def path_of(number, name):
    return f"/office/meetings/{number}/papers/{name}"


def wait_for(condition):
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.25)
    return result


def test_a_vote_is_worded_for_a_body_and_its_title_is_kept():
    title = "Số đại biểu Hội đồng nhân dân {hour}"
    words = WORDING.block("vote", hour="8 giờ", form="biểu quyết", title=title, present=4, total=5)
    assert words == f"Lúc 8 giờ, cuộc họp biểu quyết về “{title}”; có mặt 4/5 thành viên."


@slow
def test_minutes_are_edited_then_locked_and_stay_within_the_body(clerk, office):
    path = path_of(clerk.council.held(LEGAL), "minutes")
    running = path_of(clerk.council.running(BUDGET), "minutes")
    clerk.start()
    assert "once the meeting has ended" in clerk.post(running, "submit")
    assert "may not sign" in clerk.post(path, "submit", chair="A20")
    assert "cannot be changed" in clerk.post(path, "line", f"members:{LEGAL}", text="9/9")
    assert clerk.post(path, "line", "venue", text="Ghi đè", seen="stale")
    assert clerk.post(path, "line", "course:1", text="Sở trình bày.\r\nCó phụ lục.") == ""
    assert clerk.post(path, "line", "venue", text="") == ""
    assert clerk.post(path, "line", "venue", restore="1") == ""
    member = office.visitor("A12", Door.SEAT).browser
    assert member.get("/my/papers/2/minutes").is_client_error
    assert clerk.issue(path).notation == "01/BB-BPC"
    assert [row.person for row in clerk.rows(signers)] == [CLERK, "A10"]
    words = clerk.read(path)
    for phrase in ("BAN PHÁP CHẾ", "(5/5)", "Phòng họp 1", "Có phụ lục.", "mức thu", CONCLUSION):
        assert phrase in words
    assert "kỳ họp" not in words.lower()
    assert clerk.rows(tasks) == []
    assert member.get("/my/papers/2/minutes").content.startswith(b"%PDF")
    assert office.visitor("A20").browser.get(f"{path}/file").is_client_error
    clerk.web.open(f"{path}?line=venue")
    assert "<textarea" not in clerk.web.page


@slow
def test_only_who_presided_signs_the_minutes_as_presiding(clerk):
    usual, other = (path_of(clerk.council.held(STANDING), "minutes") for _ in range(2))
    clerk.start()
    clerk.issue(usual)
    assert clerk.rows(signers)[-1].capacity == "CHỦ TRÌ"
    assert "Why a substitute signs" in clerk.post(other, "submit", chair="A2")
    clerk.issue(other, chair="A2", substitute_reason="Chủ trì đi công tác")
    assert clerk.rows(signers)[-1].capacity.endswith("KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH")
    assert "CHỦ TRÌ" not in clerk.read(other)


@slow
@pytest.mark.timeout(120)
def test_a_conclusion_is_one_task_that_follows_its_notice_and_leads_the_agenda(clerk, office):
    council = clerk.council
    number = council.held(STANDING)
    joint = council.planned(STANDING, LEGAL, starts=council.now + timedelta(days=1))
    later = council.planned(STANDING, starts=council.now + timedelta(days=60))
    coming = council.planned(STANDING, starts=council.now + timedelta(days=30))
    clerk.start()
    path = path_of(number, "conclusions")
    past = f"{clerk.today - timedelta(days=1):%d/%m/%Y}"
    assert clerk.post(path, "note", "new", text="Rà soát", due="31/02/2026")
    assert clerk.post(path, "note", "new", text="Rà soát", assignee="UBND", due=past) == ""
    assert clerk.post(path, "note", "new", text="Thống nhất chương trình") == ""
    paper = clerk.issue(path, chair="A2", substitute_reason="Chủ trì đi công tác")
    assert "KT. CHỦ TỊCH" in clerk.read(path)
    first, second = clerk.rows(tasks)
    assert (first.title, first.unit, first.due) == (CONCLUSION, 8, clerk.today + timedelta(days=10))
    assert first.source_title == f"Thông báo {paper.notation} của Thường trực HĐND"
    wait_for(lambda: len(clerk.agenda(coming)) == 4)
    overdue, still_open, *own = clerk.agenda(coming)
    assert overdue == f"Kết luận QUÁ HẠN: Rà soát (Ủy ban nhân dân, hạn {past})"
    assert still_open.startswith("Kết luận đang thực hiện: ")
    assert clerk.agenda(later) == clerk.agenda(joint) == own

    with clerk.change() as tx:
        cancel(tx, second.id, "Không cần nữa")
    annul = f"/office/outgoing/{paper.id}/annul"
    clerk.web.open(annul)
    assert clerk.web.fill_in(annul, reason="Sai thời hạn").is_redirect
    assert clerk.rows(tasks)[0].source_change == "gone"
    wait_for(lambda: clerk.agenda(coming) == own)
    note = first.subject.rpartition(":")[2]
    assert clerk.post(path, "note", f"note:{note}", due=str(clerk.today + timedelta(days=20))) == ""
    clerk.issue(path, substitute_reason="Chủ trì đi công tác")
    assert [task.source_change for task in clerk.rows(tasks)] == ["due", ""]


@slow
@pytest.mark.timeout(120)
def test_a_later_conclusion_on_a_closed_item_asks_first(clerk, office):
    doors = [DecidePrivacy(sitting="B1", closed=it, reason="Nhân sự") for it in (True, False)]
    heard = doors[0], WriteNote(item="1", text="Bàn riêng"), doors[1]
    path = path_of(number := clerk.held(STANDING, *heard), "conclusions")
    clerk.start()
    for words, answer in (("Việc giữ kín", "keep"), ("Việc nói ra", "disclose")):
        assert "dealt with in private" in clerk.post(path, "note", "new", item="1", text=words)
        assert clerk.web.fill_in(f"{path}/note", closed=answer).status_code == 303
    notice = clerk.read(path)
    assert ("giữ kín" in notice, "nói ra" in notice) == (False, True)
    assert len(office.meeting(number).notes) == 3


@slow
@pytest.mark.timeout(120)
def test_a_hearing_feeds_the_ledger_without_closed_or_secret_words(clerk, office):
    due = clerk.today + timedelta(days=5)
    promise = {"kind": NoteKind.PROMISE, "assignee": "Sở Tài chính", "due": str(due)}
    number = clerk.held(
        STANDING,
        WriteNote(item="1", text="Xử lý 42 trụ sở", **promise),
        WriteNote(item="2", text="Công khai danh mục", **promise),
        DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"),
        WriteNote(item="1", text="Điều nói riêng", **promise),
        DecidePrivacy(sitting="B1", closed=False, reason="Xong"),
        purpose=MeetingPurpose.HEARING,
        settings={"closed_stops_export": False},
    )
    clerk.start()

    def verdicts(day):
        with clerk.engine.connect() as connection:
            judged = judged_promises(connection, day)
        return {one.promise.text: (one.judgement.verdict, len(one.tasks)) for one in judged}

    path = path_of(number, "hearing")
    assert clerk.post(path, "line", "heading:promise:1", text="1. Về 42 trụ sở") == ""
    assert verdicts(due) == {}
    paper = clerk.issue(path)
    words = clerk.read(path)
    assert "Sở Tài chính cam kết: Xử lý 42 trụ sở." in words
    assert "nói riêng" not in words
    both = ("Xử lý 42 trụ sở", "Công khai danh mục")
    assert verdicts(due) == dict.fromkeys(both, (Verdict.OPEN, 1))
    assert verdicts(due + timedelta(days=1)) == dict.fromkeys(both, (Verdict.NOT_KEPT, 1))
    for page in ("/office/ledger", "/office/tasks/1", clerk.rows(tasks)[0].source_path):
        clerk.web.open(page)
        assert both[0] in clerk.web.text(), page
    assert clerk.post(path_of(number, "minutes"), "submit") == ""

    with clerk.change() as tx:
        mark_paper_item(tx, number, office.meeting(number), "1")
    assert list(verdicts(due)) == [both[1]]
    for table in (tasks, duties, editions, edits):
        assert "trụ sở" not in str([tuple(row) for row in clerk.rows(table)])
    assert clerk.web.browser.get(f"{path}/file").is_client_error
    page = clerk.web.open(path)
    assert (page.status_code, f"{path}/file" in page.text) == (200, False)
    minutes = clerk.rows(outgoing)[-1]
    assert (minutes.state, minutes.pdf) == ("returned", None)
    with clerk.change() as tx:
        recall(tx, paper, "Có nội dung mật")
    assert verdicts(due) == {}


@slow
@pytest.mark.timeout(180)
def test_an_issued_appraisal_follows_its_link_on_the_tablets(clerk, office):
    number = clerk.council.held(BUDGET, purpose=MeetingPurpose.APPRAISAL)
    clerk.start()
    tablet = office.visitor("A50", Door.SEAT).browser

    def link(target):
        clerk.web.open(f"/office/meetings/{number}")
        return clerk.web.fill_in(f"/office/meetings/{number}/papers", **{"draft-1": target})

    def shelf():
        documents = tablet.get("/shelf?session=1").json()["documents"]
        return [(one["item"], one["kind"], one["number"]) for one in documents]

    assert link(f"{number}:2").is_client_error
    assert link("1:7").is_redirect
    assert "no conclusion" in clerk.post(path_of(number, "appraisal-2"), "submit")
    path = path_of(number, "appraisal-1")
    with clerk.change() as tx:
        add_draft(tx, session=1, item="7", kind="resolution", submitter="Tòa án nhân dân tỉnh")
    paper = clerk.issue(path)
    assert "Tòa án nhân dân tỉnh" in paper.recipients
    assert "Thẩm tra dự thảo Nghị quyết về mức thu phí chợ" in clerk.read(path)
    assert wait_for(shelf) == [("7", "verification", paper.notation)]
    link("1:8")
    assert wait_for(shelf) == [("8", "verification", paper.notation)]
    correction = path_of(number, "correct-appraisal-1")
    assert clerk.post(correction, "line", "authority", text="Đúng thẩm quyền.") == ""
    corrected = clerk.issue(correction)
    assert wait_for(shelf) == [("8", "verification", corrected.notation)]
    with clerk.change() as tx:
        mark_paper_item(tx, 1, office.meeting(), "8")
    assert shelf() == []
    assert "phí chợ" not in clerk.rows(outgoing)[0].title


@slow
@pytest.mark.timeout(120)
def test_a_meeting_lists_no_report_on_an_item_that_became_secret(clerk, office):
    number = clerk.council.held(BUDGET, purpose=MeetingPurpose.APPRAISAL)
    clerk.start()
    page, path = f"/office/meetings/{number}", path_of(number, "appraisal-1")
    clerk.issue(path)
    assert path in clerk.web.open(page).text
    with clerk.change() as tx:
        mark_paper_item(tx, number, office.meeting(number), "1")
    assert clerk.web.browser.get(path).is_client_error
    assert path not in clerk.web.open(page).text


@slow
@pytest.mark.timeout(120)
def test_a_report_did_not_read_a_version_that_came_after_its_meeting(clerk, office):
    number = clerk.council.held(BUDGET, purpose=MeetingPurpose.APPRAISAL)
    clerk.start()
    clerk.web.open(f"/office/meetings/{number}")
    clerk.web.fill_in(f"/office/meetings/{number}/papers", **{"draft-1": "1:7"})
    with clerk.change() as tx:
        add_draft(tx, session=1, item="7", kind="resolution")
    with papers_in(office.hub.data) as files:
        files.revise(files.add(["Điều 1"], item="7", kind="draft_resolution"), ["Điều 2"])
    clerk.issue(path_of(number, "appraisal-1"))
    note = "The appraisal read version 1; the draft is now version 2."
    assert wait_for(lambda: note in clerk.web.open("/office/sessions/1/drafts").text)


@slow
@pytest.mark.timeout(120)
def test_a_clerk_sees_an_unserved_bodys_paper_only_to_seal_it(clerk, office):
    planned = clerk.council.plan(LEGAL, secretary="A10")
    body = replace(planned.host.bodies[0], rules=BodyRules(office_serves=False))
    host = replace(planned.host, bodies=(body,), organizer="A10")
    members = tuple(person for person in planned.people if person.mandate)
    planned = replace(planned, host=host, people=members, mark=Mark.REHEARSAL)
    number = office.hub.prepare(planned, *opening(planned), ("A10", CloseSitting(sitting="B1")))
    clerk.start()
    sealer = clerk.web
    clerk.web = office.visitor("A10")
    assert clerk.post(path_of(number, "minutes"), "submit") == ""
    [paper] = clerk.rows(outgoing)
    assert sealer.open("/office/signing/1").is_client_error
    with clerk.change() as tx:
        add_signature(tx, paper.id, "chair", paper.pdf, paper.pdf)
    sealer.open(ISSUE)
    assert sealer.follow(sealer.send(ISSUE, way="trial", paper=shown(sealer))) == "/office/signing"
    assert clerk.rows(outgoing)[0].notation == "01/BB-BPC"
    assert sealer.open("/office/signing/1").is_client_error


@slow
def test_minutes_name_the_link_guests_who_were_let_in(clerk, office):
    planned = clerk.council.plan(LEGAL, online=True)
    script = opening(planned)
    guests = (("Lê Hà", True), ("Chờ",), ("Lạ", False), ("Vũ An", True, False), ("Lê Hà", True))
    for index, (name, *answers) in enumerate(guests):
        guest = f"guest-{index}"
        script.append((HUB_ACTOR, AskToJoin(guest=guest, name=name)))
        script += (("A10", AnswerGuest(guest=guest, admit=admit)) for admit in answers)
    number = office.hub.prepare(planned, *script, ("A10", CloseSitting(sitting="B1")))
    clerk.start()
    assert "tự khai): Lê Hà; Vũ An. II." in clerk.read(path_of(number, "minutes"))


@slow
def test_the_minutes_command_points_to_a_bodys_page(clerk, office, tmp_path, capsys):
    number = clerk.council.held(LEGAL)
    out = tmp_path / "minutes"
    assert main(["minutes", str(number), "--data", str(office.hub.data), "--out", str(out)]) == 2
    assert f"/office/meetings/{number}" in capsys.readouterr().err
    assert not out.exists()


@slow
def test_a_team_issues_under_the_body_that_formed_it(clerk):
    values = dict.fromkeys(("owner", "title", "scope", "basis", "kind", "overseer", "remark"), "x")
    values |= {"first_day": clerk.today, "last_day": clerk.today}
    head = {"person": "A30", "rank": "head", "name": "", "title": ""}
    paths = {}
    for workspace in (COUNCIL_WORK, DELEGATION_WORK):
        with clerk.change() as tx:
            key = tx.insert(supervision.supervisions, workspace=workspace, **values)
            tx.insert(supervision.members, supervision=key, **head)
        paths[workspace] = path_of(clerk.council.held(f"team:{key}"), "conclusions")
    clerk.start()
    for workspace, path in paths.items():
        assert workspace_of(clerk.issue(path).series) == workspace
        words = clerk.read(path)
        assert ("ĐOÀN ĐẠI BIỂU QUỐC HỘI" in words) == (workspace == DELEGATION_WORK)
        assert "TM. ĐOÀN GIÁM SÁT" in words
    assert [task.workspace for task in clerk.rows(tasks)] == list(paths)


@slow
def test_hasty_typing_is_tidied(clerk):
    notes = [
        WriteNote(text="rà soát", kind=NoteKind.CONCLUSION, item="1", assignee=name)
        for name in ("Ban Pháp chế", "ban phap che")
    ]
    agenda = ("thông qua Nghị quyết về phí",)
    number = clerk.held(BUDGET, *notes, agenda=agenda, purpose=MeetingPurpose.APPRAISAL)
    clerk.start()
    assert "Thẩm tra dự thảo Nghị quyết về phí" in clerk.read(path_of(number, "appraisal-1"))
    notice = clerk.read(path_of(number, "conclusions"))
    assert "1. Thông qua Nghị quyết về phí - Rà soát." in notice
    assert "- Ban Pháp chế; - Thành viên" in notice


@slow
def test_two_bodies_share_a_task_under_their_own_names_and_a_past_deadline_is_asked_about(clerk):
    typed = {"assignee": "ban phap che, Sở Tài chính", "due": str(clerk.today - timedelta(days=7))}
    note = WriteNote(text="Rà soát mức thu", kind=NoteKind.CONCLUSION, **typed)
    path = path_of(clerk.held(STANDING, note), "conclusions")
    clerk.start()
    clerk.web.open(path)
    assert "Giao Ban Pháp chế chủ trì, phối hợp với Sở Tài chính thực hiện" in clerk.web.text()
    assert "deadline lies before the meeting" in clerk.web.text()
    assert clerk.post(path, "submit") != ""
    clerk.issue(path, confirmed="on")
    bodies = [row.body for table in (tasks, helpers) for row in clerk.rows(table)]
    assert bodies == ["Ban Pháp chế", "Sở Tài chính"]
