"""Who may take which step, and whom a question addresses."""

from datetime import date

import pytest

from office.oversight.written_questions.rules import (
    Answer,
    Question,
    Stage,
    addressee,
    open_steps,
    with_standing_answers,
)

LAST_DAY, TOO_LATE = date(2027, 2, 1), date(2027, 2, 2)


def question(stage, session=None, answer=None):
    answers = () if answer is None else (Answer(day=date.min, object_by=LAST_DAY, **answer),)
    names = dict.fromkeys(("person", "asker", "respondent", "body"), "")
    return Question(**names, day=date.min, stage=stage, session=session, answers=answers)


@pytest.mark.parametrize(
    ("asked", "delegate", "office"),
    [
        (question(Stage.SUBMITTED), "edit withdraw", "edit withdraw"),
        (question(Stage.OWED), "withdraw", "answer delivery withdraw"),
        (question(Stage.OWED, session=1), "", "answer"),
        (question(Stage.OWED, 1, {}), "withdraw", "answer delivery withdraw"),
        (question(Stage.ANSWERED, answer={}), "accept object", "accept object answer"),
        (question(Stage.ANSWERED, answer={"report": 1}), "accept object", "accept object"),
        (question(Stage.OBJECTED, answer={}), "accept", "rule accept"),
        (question(Stage.OBJECTED, answer={"ruling": "close"}), "", "rule"),
        (question(Stage.UNANSWERED), "accept object", "accept object answer readdress"),
        (question(Stage.OBJECTED, answer={"task": 1}), "accept", "rule accept readdress"),
        (question(Stage.REFERRED, answer={}), "", ""),
        (question(Stage.WITHDRAWN), "", ""),
    ],
)
def test_the_steps_of_each_stage(asked, delegate, office):
    assert open_steps(asked, LAST_DAY, by_office=False) == delegate.split()
    assert open_steps(asked, LAST_DAY, by_office=True) == office.split()


@pytest.mark.parametrize(
    ("stored", "ruling", "stage", "standing", "waits_for"),
    [
        (Stage.CLOSED, "", Stage.OWED, 0, "question:0:0"),
        (Stage.WITHDRAWN, "", Stage.WITHDRAWN, 0, ""),
        (Stage.REFERRED, "session", Stage.REFERRED, 1, "question:0:0"),
    ],
)
def test_an_answer_that_was_taken_back_stays_only_under_a_ruling(
    stored, ruling, stage, standing, waits_for
):
    asked = question(stored, answer={"taken_back": True, "ruling": ruling})
    asked = with_standing_answers(asked, asked.answers)
    assert (asked.stage, len(asked.replies), asked.last_request_key) == (stage, standing, waits_for)


def test_an_answer_stands_after_the_last_day_to_object():
    asked = question(Stage.ANSWERED, answer={})
    assert (asked.stage_on(LAST_DAY), asked.stage_on(TOO_LATE)) == (Stage.ANSWERED, Stage.CLOSED)
    assert open_steps(asked, TOO_LATE, by_office=False) == []


@pytest.mark.parametrize(
    ("typed", "completed"),
    [
        (("Sở Y tế", ""), ("Sở Y tế", "Giám đốc Sở Y tế")),
        (("Phòng Kinh tế", ""), ("Phòng Kinh tế", "Trưởng Phòng Kinh tế")),
        (("Trung tâm Y tế", ""), ("Trung tâm Y tế", "Thủ trưởng Trung tâm Y tế")),
        (("", "trưởng phòng Kinh tế"), ("Phòng Kinh tế", "trưởng phòng Kinh tế")),
        (("", "Sở Y tế"), ("Sở Y tế", "Sở Y tế")),
        (("UBND xã", "Phó Chủ tịch UBND"), ("UBND xã", "Phó Chủ tịch UBND")),
    ],
)
def test_a_body_and_its_office_holder_complete_each_other(typed, completed):
    assert addressee(*typed) == completed
