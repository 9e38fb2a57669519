"""One page ends a term, before its last day, after it, and when the list is corrected."""

from datetime import date

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.people import Role
from office.casework.tasks.tables import tasks
from office.council.roster.in_office import mandate_ended
from office.council.roster.operations import begin_term, get_or_create_unit, save_list
from office.council.roster.paths import HANDOVER
from office.council.roster.queries import list_terms
from office.council.roster.rules import Delegate, Position, with_role
from office.kit.council import store as profile
from office.kit.notices.tables import notice
from office.kit.rights.bodies import Body
from office.kit.rights.tables import post, unit
from office.oversight.ledger.tables import promises
from office.oversight.written_questions.operations import submit as submit_question
from office.oversight.written_questions.rules import Question
from office.oversight.written_questions.tables import questions
from tests.hub.auth.hall import ADMIN, CLERK, HA, THE_HUB
from tests.office.casework.tasks.workshop import SAID, Workshop
from tests.office.council.accounts.helpers import choices
from tests.office.council.roster.lists import (
    FIRST,
    ROSTER,
    SECOND,
    import_list,
    panel,
    preview,
    submit,
)
from tests.office.oversight.written_questions.asking import OFFICE, OWN, read, send
from tests.office.papers.paperwork.issuing import issue_paper

pytestmark = pytest.mark.slow
PAST, AHEAD = date(2026, 11, 20), date(2026, 12, 10)  # today is 30 November
LEGAL = (Position("committee", "Ban Pháp chế", "Ủy viên"),)
CHAIR = with_role(Delegate(person="D1", name="Lê Văn Cựu"), "chair", {})
LEAVER = Delegate(person=HA, name="Nguyễn Minh Kim Hà", positions=LEGAL)
STAYER = Delegate(person="D3", name="Vũ Thị Ở", positions=LEGAL)
NEWCOMER = Delegate(person="D4", name="Hồ Văn <b>Mới")
TASK, QUESTION = f"tasks.held_owed:1@{HA}", f"written_questions.title:1@{HA}"
LETTER = "/office/papers/question-letter/1"
TODO = "Bàn giao việc và đóng tài khoản"


class Council(Workshop):
    """Hà leaves with a task and a question. The chair is not re-elected either."""

    def __init__(self, house, first_day, listed=(STAYER, NEWCOMER)):
        super().__init__(house)
        house.roles[HA] = frozenset({Role.DELEGATE})
        self.clerk, since = house.clerk, date(2021, 7, 1)
        people = [
            accounts.NewAccount(person=it.person, name=it.name) for it in (CHAIR, STAYER, NEWCOMER)
        ]
        accounts.enrol(house.doors, people, THE_HUB, house.now)
        asked = {
            "respondent": "Giám đốc Sở Y tế",
            "body": "Sở Y tế",
            "topic": "Thuốc",
            "text": "Bao giờ?",
        }
        with self.change() as tx:
            save_list(tx, begin_term(tx, "I", "", since), since, [CHAIR, LEAVER, STAYER])
            legal = tx.connection.scalar(select(unit.c.id).filter_by(name="Ban Pháp chế"))
            submit_question(
                tx, Question(person=HA, asker=LEAVER.name, day=date(2026, 11, 2), **asked)
            )
        self.legal = Body("Ban Pháp chế", legal)
        self.give(lead=self.legal, person=HA)
        with self.change() as tx:
            tx.update(tasks, 1, given_on=date(2026, 11, 2))
            save_list(tx, begin_term(tx, "II", "", first_day), first_day, listed)

    def correct(self, *listed):
        with self.change() as tx:
            term = list_terms(tx.connection)[0]
            save_list(tx, term, term.first_day, listed)

    def shown(self):
        read(self.clerk, HANDOVER)
        return choices(self.clerk.page, HANDOVER)

    def press(self, chosen=(), **fields):
        held = {f"held:{field}": value for field, value in dict(chosen).items()}
        return self.clerk.fill_in(HANDOVER, **held, **fields).status_code

    def is_closed(self, person):
        return accounts.find(self.house.doors, person).closed


@pytest.mark.both_databases
def test_after_the_last_day_one_press_hands_over_and_closes(backoffice):
    council = Council(backoffice, PAST)
    clerk = council.clerk
    assert TODO in read(clerk, "/office")
    assert "Nguyễn Minh Kim Hà (đã thôi)" in read(clerk, "/office/tasks/1")
    assert council.shown() == {TASK: "end", QUESTION: "keep"}
    assert "Còn 2 việc cần bàn giao, trong đó 1 việc chưa có người nhận" in clerk.text()
    assert panel(clerk, "staying") == "Tái cử (1)Vũ Thị Ở (D3)"
    assert "Hồ Văn <b>Mới (D4)" in panel(clerk, "joining")
    assert "Giữ tài khoản và quyền điều hành" in panel(clerk, "holder-D1")
    assert "to:D1" not in clerk.page
    assert council.press(close="D1") == 409
    assert council.press({TASK: "to:D3", QUESTION: "to:D4"}, close=HA) == 303
    assert backoffice.rows(tasks, "person") == [("D3",)]
    assert backoffice.rows(questions, "person", "recipient") == [(HA, "D4")]
    assert (council.is_closed(HA), council.is_closed("D1")) == (True, False)
    assert council.shown() == {}
    assert TODO not in read(clerk, "/office")
    assert "(đã thôi)" not in read(clerk, "/office/tasks/1")


def test_before_the_last_day_nothing_moves_unless_it_is_chosen(backoffice):
    council = Council(backoffice, AHEAD)
    assert TODO in read(council.clerk, "/office")
    assert council.shown() == {TASK: "keep", QUESTION: "keep"}
    assert council.press(close=HA) == 409
    assert council.press({QUESTION: "to:D4"}) == 303
    assert council.shown() == {TASK: "keep"}
    assert not council.is_closed(HA)
    assert "Mới" not in read(council.clerk, LETTER)
    backoffice.later(11 * 24 * 3600)
    assert "cho đại biểu Hồ Văn <b>Mới" in read(backoffice.signed_in(CLERK, Door.DESK), LETTER)


def test_the_page_follows_corrections_of_the_list(backoffice):
    council = Council(backoffice, PAST, listed=())
    assert "Khóa mới chưa có danh sách" in read(council.clerk, HANDOVER)
    assert LEAVER.name not in council.clerk.text()
    council.correct(STAYER, NEWCOMER)
    council.shown()
    council.correct(STAYER)  # behind the open page
    assert council.press({QUESTION: "to:D4"}) == 409
    assert backoffice.rows(tasks, "person") == [(HA,)]
    council.correct(STAYER, NEWCOMER)
    council.shown()
    assert council.press({QUESTION: "to:D4"}, close_all="yes") == 303
    council.correct(STAYER)
    assert council.shown() == {QUESTION: "keep"}
    assert "Đã xóa khỏi danh sách" in panel(council.clerk, "holder-D4")
    council.correct(STAYER, LEAVER)
    assert council.shown() == {}
    assert f"tài khoản đã đóng: {LEAVER.name}" in council.clerk.text()
    assert "Người hỏi làm đại biểu đến" not in read(council.clerk, f"{OFFICE}/1")


def test_a_re_elected_delegates_work_waits_for_the_new_posts(backoffice):
    council = Council(backoffice, PAST, listed=(replace(LEAVER, positions=()), NEWCOMER))
    assert council.shown() == {TASK: "keep"}
    assert LEAVER.name in panel(council.clerk, "moved")
    assert "(đã thôi)" not in read(council.clerk, "/office/tasks/1")
    council.correct(LEAVER, NEWCOMER)
    assert council.shown() == {}


def test_a_promise_without_an_open_task_has_nobody(backoffice):
    council = Council(backoffice, PAST)
    with council.change() as tx:
        promise = {"session": 1, "body": "Sở Y tế", "text": "Cấp đủ thuốc", "day": PAST}
        tx.connection.execute(promises.insert().values(id="1:9", **promise))
    council.shown()
    assert "Chưa ai theo dõi" in panel(council.clerk, "promises")
    council.give("Mua thuốc", origin=replace(SAID, subject="promise:1:9"))
    council.shown()
    assert "Theo dõi qua nhiệm vụ: Mua thuốc" in panel(council.clerk, "promises")
    assert "Chưa ai theo dõi" not in council.clerk.page


def test_a_leavers_answer_goes_to_the_chosen_delegate_who_only_reads_it(backoffice):
    council = Council(backoffice, PAST, listed=(LEAVER, NEWCOMER))
    clerk, path = council.clerk, f"{OFFICE}/2"
    with council.change() as tx:
        asked = {
            "respondent": "Giám đốc Sở Y tế",
            "body": "Sở Y tế",
            "text": "Vì sao?",
            "day": PAST,
        }
        submit_question(tx, Question(person="D3", asker=STAYER.name, topic="Phí", **asked))
    assert read(clerk, OFFICE).count("Người hỏi đã thôi làm đại biểu") == 1
    assert "Chưa có đại biểu nhận thay" in read(clerk, path)
    letter = read(clerk, "/office/papers/question-letter/2")
    assert "bằng văn bản cho Thường trực Hội đồng nhân dân" in letter
    assert "Đại biểu Vũ Thị Ở" not in letter
    heir = backoffice.signed_in(HA, Door.SEAT)
    assert heir.open(f"{OWN}/2").status_code == 404
    send(clerk, f"{path}/recipient", 400, recipient="D1")
    send(clerk, f"{path}/recipient", recipient=HA)
    assert f"{OWN}/2" in heir.open("/my").text
    assert heir.open(f"{OWN}/2/withdraw").status_code == 303
    issue_paper(backoffice, "question-letter:2")
    send(clerk, f"{path}/answer", notation="1/SYT", day="30/11/2026", text="Đã giảm phí.")
    assert ("written_questions.notice_answered", HA) in backoffice.rows(notice, "key", "person")
    assert "Đã giảm phí." in read(heir, f"{OWN}/2")
    assert heir.open(f"{OWN}/2/object").status_code == 303
    send(clerk, f"{path}/recipient", recipient="")
    assert heir.open(f"{OWN}/2").status_code == 404


def test_the_new_terms_list_leads_to_the_page(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, FIRST)
    assert submit(
        clerk, f"{ROSTER}/terms/new", first_day="20/11/2026", name="XI", years="2026-2031"
    )
    path = preview(clerk, SECOND)
    assert 'name="close"' not in clerk.page
    same = {"who-DB001": "DB001", "who-DB002": "DB002", "who-DB003": "DB004", "who-DB004": "DB005"}
    clerk.follow(clerk.fill_in(path, **same))
    assert clerk.follow(clerk.fill_in(path)).startswith(f"{HANDOVER}?done=")
    assert "DB003" in panel(clerk, "leaving")
    clerk.follow(clerk.fill_in(f"{ROSTER}/undo"))
    assert "Khóa mới chưa có danh sách" in read(clerk, HANDOVER)


def test_a_closed_leavers_card_is_told_the_day(backoffice):
    council = Council(backoffice, PAST)
    backoffice.app.state.site = replace(
        backoffice.site,
        mandate_ended=lambda person: mandate_ended(backoffice.office, person, backoffice.now),
    )
    accounts.new_pin(backoffice.doors, HA, THE_HUB, backoffice.now)
    accounts.set_closed(backoffice.doors, HA, True, THE_HUB, backoffice.now)

    def refusal():
        guest = backoffice.guest()
        guest.open("/sign-in")
        guest.fill_in("/sign-in/number", number=HA)
        return guest.text()

    assert "đã kết thúc ngày 19/11/2026" in refusal()
    council.correct(LEAVER)
    assert "đã kết thúc" not in refusal()


def test_no_work_is_found_only_while_a_leaver_holds_none(backoffice):
    def has_none():
        council.shown()
        return "không có việc cần bàn giao" in panel(council.clerk, f"holder-{HA}")

    council = Council(backoffice, AHEAD)
    assert not has_none()
    assert council.press({TASK: "to:D3", QUESTION: "to:D4"}) == 303
    assert has_none()
    council.give("Mua thuốc", lead=council.legal, person=HA)
    assert not has_none()
    with council.change() as tx:
        profile.save(tx, modules_off="tasks supervision")
    assert not has_none()


def test_nobody_who_leaves_with_the_term_is_offered_as_a_receiver(backoffice):
    council = Council(backoffice, AHEAD)
    backoffice.roles["D1"] = frozenset({Role.DELEGATE, Role.PRESIDING})
    with council.change() as tx:  # a job beside the mandate, which brings no delegate's work
        own = {"unit": get_or_create_unit(tx, "department", "Sở Tư pháp", PAST), "person": "D1"}
        tx.insert(post, **own, rank="head", title="Giám đốc", first_day=PAST)
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    for page in (
        council.clerk.open(HANDOVER).text,
        admin.open(f"/office/people/{HA}/holdings").text,
    ):
        assert 'value="to:D3"' in page
        assert 'value="to:D1"' not in page
    assert council.press({QUESTION: "to:D1"}) == 409
