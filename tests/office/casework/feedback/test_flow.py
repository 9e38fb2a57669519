"""A case from its report to the reporter's word."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.casework.feedback import answers, dispatch, identity, rules, store
from office.casework.feedback.identity import Contact
from office.casework.feedback.intake import Report, join
from office.casework.feedback.rules import Mark, Reason
from office.casework.feedback.tables import cases, limits, looks
from office.kit.database.tables import changed_rows
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.feedback.street import SCHOOL


def overdue(street) -> list[int]:
    with street.house.office.connect() as connection:
        return list(connection.scalars(select(cases.c.id).where(store.overdue(street.today))))


@pytest.mark.both_databases
def test_a_report_sent_twice_is_one_case_and_the_log_has_nothing_of_its_reporter(street):
    sent = {"key": "k" * 32, "said": "Nhà bà Lụa\0", "contact": Contact(phone="0905123456")}
    case = street.reported(**sent)
    assert street.reported(**sent) == case
    with street.change() as tx:
        for _ in range(2):
            assert join(tx, street.seal, case, Report(key="other")).people == 2
        assert identity.look(tx, street.house.doors.settings, case, "Gọi lại") == [sent["contact"]]
        logged = "".join(tx.connection.scalars(select(changed_rows.c.after)))
        near = store.list_nearby(tx.connection, (SCHOOL[0] + 0.001, SCHOOL[1]), street.today)
        assert store.list_nearby(tx.connection, (SCHOOL[0] + 0.002, SCHOOL[1]), street.today) == []
    assert [(metres, it.id) for metres, it in near] == [(111, case)]
    assert street.case(case).code in logged
    assert "Lụa" not in logged
    assert "0905123456" not in logged
    assert street.house.rows(looks, "person", "reason") == [(CLERK, "Gọi lại")]


def test_a_question_stops_the_clock_once_and_an_extension_moves_only_the_deadline(street):
    with street.change() as tx:
        tx.insert(limits, kind="road", unit=street.health.unit, days=2)
    case, sooner = street.routed(), street.case(street.reported()).first_due
    first = street.case(case).first_due
    assert first < sooner
    street.do(dispatch.ask, case, "Ở cột số mấy?")
    street.pass_days(21)
    assert (street.mark(case), case in overdue(street)) == (Mark.ASKING, False)
    street.do(dispatch.resume, case, "Cột 12")
    assert street.case(case).first_due > street.today
    with pytest.raises(UserError, match="asked_already"):
        street.do(dispatch.ask, case, "Và?")
    street.do(answers.ask_extension, case, street.today + timedelta(days=60), "Mưa")
    street.do(answers.decide_extension, case, granted=True)
    assert street.case(case).first_due < street.pass_days(30)
    assert (street.mark(case), case in overdue(street)) == (Mark.HANDLING, False)
    street.pass_days(31)
    assert (street.mark(case), case in overdue(street)) == (Mark.OVERDUE, True)
    assert rules.days_late(street.case(case), street.today) == 1


def test_a_case_is_reopened_once_and_another_person_answers(street):
    case = street.routed()
    street.answer(case)
    street.do(answers.send_back, case, "Ảnh mờ")
    street.answer(case)
    street.do(answers.publish, case)
    assert (street.mark(case), street.case(case).proven) == (Mark.WAITING, True)
    street.do(answers.object_to, case, "partly", "Còn hố")
    assert (street.mark(case), street.case(case).done_on) == (Mark.REOPENED, None)
    with pytest.raises(UserError, match="another_person"):
        street.answer(case, SON)
    street.answer(case, "syt.head")
    street.do(answers.publish, case)
    street.do(answers.object_to, case, "partly", "")
    assert (street.mark(case), street.case(case).proven) == (Mark.DISPUTED, False)
    with pytest.raises(UserError, match="moved_on"):
        street.do(answers.confirm, case)
    assert street.notices(SON) == ["given", "returned", "reopened"]


def test_silence_is_no_confirmation_and_closed_without_proof_stands_apart(street):
    shown, bare, confirmed = street.routed(), street.routed(), street.routed()
    for case in (shown, bare, confirmed):
        street.answer(case, proof=case == shown)
        street.do(answers.publish, case)
    street.do(answers.confirm, confirmed)
    street.pass_days(7)
    assert street.mark(shown) == street.mark(bare) == Mark.WAITING
    street.pass_days(1)
    marks = [street.mark(it) for it in (shown, bare, confirmed)]
    assert marks == [Mark.PROVEN, Mark.UNPROVEN, Mark.CONFIRMED]


def test_what_is_merged_or_rejected_is_never_late(street):
    main, twin, spam = street.routed(), street.reported(), street.reported()
    with pytest.raises(UserError, match="merge_into_itself"):
        street.do(dispatch.merge, main, main)
    street.do(dispatch.merge, twin, main)
    street.do(dispatch.reject, spam, Reason.SPAM, "")
    street.do(dispatch.pass_on, main, street.roads, "Đường tỉnh")
    street.pass_days(40)
    assert (overdue(street), street.case(main).people) == ([main], 2)
    assert rules.days_late(street.case(twin), street.today) == 0
    with pytest.raises(UserError, match="moved_on"):
        street.do(dispatch.pass_on, spam, street.roads, "")


def test_the_check_digit_notices_a_wrong_digit_and_two_that_changed_places():
    assert rules.with_check_digit("572") == "5724"
    code = rules.with_check_digit("482193")
    assert rules.code_in(f" mã {rules.format_code(code)}.") == code
    wrong = {code[:at] + digit + code[at + 1 :] for at in range(7) for digit in "0123456789"}
    wrong |= {code[:at] + code[at + 1] + code[at] + code[at + 2 :] for at in range(6)}
    assert {it for it in wrong if rules.code_in(it)} == {code}


def test_a_false_alarm_keeps_the_days_of_its_question(street):
    both = street.reported(), street.reported(said="Nhà đang cháy")
    for case in both:
        street.do(dispatch.ask, case, "Ở đâu?")
    street.pass_days(14)
    for case in both:
        street.do(dispatch.resume, case, "Cột 12")
        street.do(dispatch.route, case, street.health)
    assert len(set(street.house.rows(cases, "urgent", "first_due", "due"))) == 1


def test_a_case_handed_back_wins_no_time_by_losing_its_mark(street):
    case = street.reported()
    street.do(dispatch.route, case, street.health, urgent=True)
    due = street.case(case).due
    street.do(dispatch.return_case, case, "Việc của xã")
    street.do(dispatch.set_urgent, case, urgent=False)
    assert street.house.rows(cases, "urgent", "first_due", "due") == [(False, due, due)]
