"""Each default against its article. The dates and counts were worked out from the texts."""

from datetime import date

import pytest

from hub.catalogue import LANGUAGES, text
from hub.meeting.rules import thresholds
from hub.meeting.rules.day_count import due_after
from hub.meeting.rules.settings import Settings
from hub.meeting.rules.time_limits import BY_CODE, LIMITS, citation_of
from office.council.deadlines.calculator import Deadlines, has_announced_swaps
from office.council.deadlines.rules import is_weekend, stretch

MONDAY, OPENING = date(2026, 10, 5), date(2026, 11, 18)
# Code, days after MONDAY or before OPENING ("w" for working days), last day, citation.
EXPECTED = """
session_notice -20 29/10 103/2025/UBTVQH15, Art. 6(1)
session_documents -15 03/11 103/2025/UBTVQH15, Art. 12(1)
draft_file -15 03/11 103/2025/UBTVQH15, Art. 28(1)
verification_report -5w 11/11 103/2025/UBTVQH15, Art. 28(3)
resolution_publication 10 15/10 103/2025/UBTVQH15, Art. 19(2)
questioning_report -20 29/10 114/2025/UBTVQH15, Art. 26(1)
questioning_call -30 19/10 114/2025/UBTVQH15, Art. 19(1)
questioning_proposals -20 29/10 114/2025/UBTVQH15, Art. 19(2)
questioning_committees -15 03/11 114/2025/UBTVQH15, Art. 21(1)
questioning_topics -10 06/11 114/2025/UBTVQH15, Art. 21(2)
questioning_respondents -5 13/11 114/2025/UBTVQH15, Art. 22(1)(a)
questioning_programme -3 13/11 114/2025/UBTVQH15, Art. 22(1)(b)
written_answer 20 26/10 114/2025/UBTVQH15, Art. 25(2)
answer_contest 30 04/11 114/2025/UBTVQH15, Art. 25(4)
programme_proposals -30 19/10 114/2025/UBTVQH15, Art. 5(1)
programme_standing 7 12/10 114/2025/UBTVQH15, Art. 9(1)
programme_plan 7 12/10 114/2025/UBTVQH15, Art. 10(1)
programme_report -15 03/11 114/2025/UBTVQH15, Art. 11(1), 14(1)
supervision_plan_council 30 04/11 114/2025/UBTVQH15, Art. 40(4)(a)
supervision_plan 15 20/10 114/2025/UBTVQH15, Art. 43(4)(a), 46(3)(a)
supervision_notice -10 06/11 114/2025/UBTVQH15, Art. 48(1)
supervision_answer 20 26/10 114/2025/UBTVQH15, Art. 40(4)(a)
supervision_visit -10 06/11 114/2025/UBTVQH15, Art. 18(4), 37(4)
hearing_plan -10 06/11 114/2025/UBTVQH15, Art. 36(2)
survey_notice -10 06/11 114/2025/UBTVQH15, Art. 18(4), 37(4)
supervision_reply 15 20/10 121/2025/QH15, Art. 32(2)
supervision_reply_complex 30 04/11 121/2025/QH15, Art. 32
task_explanation 15 20/10 121/2025/QH15, Art. 40(3)
task_explanation_complex 30 04/11 121/2025/QH15, Art. 40(3)
first_session 45 19/11 72/2025/QH15, Art. 34(1)
election_ratification 5w 12/10 72/2025/QH15, Art. 36(7)
confidence_publication 3 08/10 96/2023/QH15, Art. 19(6)
resolution_effect 10 15/10 64/2025/QH15, Art. 53
petition_summary 3w 08/10 72/2025/NQLT, Art. 41(2)
petition_central 60 04/12 72/2025/NQLT, Art. 49(1)
petition_local 30 04/11 72/2025/NQLT, Art. 50(1)
petition_report -30 19/10 72/2025/NQLT, Art. 50(2)
petition_publication 15w 26/10 72/2025/NQLT, Art. 51(1)
complaint_handling 7w 14/10 136/2025/QH15, Art. 2(15)(b)
data_request_reply 2w 07/10 356/2025/NĐ-CP, Art. 5
access_request 10 15/10 356/2025/NĐ-CP, Art. 5(3)
access_request_extension 10 15/10 356/2025/NĐ-CP, Art. 5(3)
objection_request 15 20/10 356/2025/NĐ-CP, Art. 5(2)
objection_request_extension 15 20/10 356/2025/NĐ-CP, Art. 5(2)
erasure_request 20 26/10 356/2025/NĐ-CP, Art. 5(4)
erasure_request_extension 20 26/10 356/2025/NĐ-CP, Art. 5(4)
""".strip().splitlines()
# No text was available for these, so they only pin the released values.
UNVERIFIED = """
complaint_settlement 30 04/11 02/2011/QH13
denunciation_handling 5w 12/10 25/2018/QH14
denunciation_answer 20 26/10 25/2018/QH14
feedback_handling 10w 19/10 42/2013/QH13
result_to_citizen 5w 12/10 42/2013/QH13
""".strip().splitlines()


@pytest.mark.parametrize("line", EXPECTED + UNVERIFIED, ids=lambda line: line.split()[0])
def test_a_limit_ends_when_its_article_says(line):
    code, days, last, source = line.split(maxsplit=3)
    limit, deadlines = BY_CODE[code], Deadlines(None)
    due = deadlines.before(code, OPENING) if limit.before else deadlines.due(code, MONDAY)
    assert f"{'-' * limit.before}{due.rule.days}{'w' * due.rule.working}" == days
    assert f"{due.day:%d/%m}" == last
    assert source in citation_of(limit, "en")
    assert limit.unverified or line in EXPECTED


def test_every_legal_limit_is_checked_above():
    checked = sorted(line.split()[0] for line in EXPECTED + UNVERIFIED)
    assert checked == sorted(limit.code for limit in LIMITS if limit.law)


@pytest.mark.parametrize(
    ("rule", "article", "of_48", "of_50"),
    [
        (thresholds.MAJORITY_OF_TOTAL, "35(2)", 25, 26),
        (thresholds.TWO_THIRDS_OF_TOTAL, "35(2)", 32, 34),
        (thresholds.ONE_THIRD_OF_TOTAL, "34", 16, 17),
        (thresholds.MORE_THAN_TWO_THIRDS_OF_REMAINING, "49(2)(b)", 33, 34),
        (thresholds.RATING_MAY_RESIGN, "12(2)", 25, 26),
        (thresholds.RATING_DISMISSAL, "12(3)", 32, 34),
        (thresholds.CONFIDENCE_VOTE_DISMISSAL, "17", 25, 26),
        (thresholds.QUORUM, "", 32, 34),
    ],
)
def test_a_threshold_needs_what_its_article_says(rule, article, of_48, of_50):
    assert thresholds.article_of(rule) == article
    assert [thresholds.needed(rule, base) for base in (48, 50)] == [of_48, of_50]


@pytest.mark.parametrize("language", LANGUAGES)
def test_why_not_quotes_the_definition(language):
    limit, shown = BY_CODE["written_answer"], text(language, "words.citation.written_answer_days")
    assert shown.startswith(f"{citation_of(limit, language)}: {limit.days} ")


def test_a_complaint_from_before_july_2026_had_ten_days():
    due = Deadlines(None).due
    assert due("complaint_handling", date(2026, 6, 29)).day == date(2026, 7, 9)
    assert due("complaint_handling", date(2026, 7, 1)).day == date(2026, 7, 10)


def test_the_days_off_of_2027():
    works, year = Deadlines(None).works, stretch(date(2027, 1, 1), date(2027, 12, 31))
    off = " ".join(f"{day.day}/{day.month}" for day in year if not (works(day) or is_weekend(day)))
    assert off == "1/1 4/2 5/2 8/2 9/2 10/2 16/4 30/4 3/5 27/7 2/9 3/9 24/11"
    assert has_announced_swaps(2027)
    assert works(date(2026, 7, 27))
    assert not works(date(2030, 7, 29))  # in lieu of a Saturday


def test_a_session_counts_by_the_national_calendar_unless_it_lists_its_own_days():
    assert due_after(date(2027, 1, 15), 20, Settings()) == date(2027, 2, 11)  # after Tết
    one_more = Settings(days_off=f"{Settings().days_off} 2027-02-11")
    assert due_after(date(2027, 1, 15), 20, one_more) == date(2027, 2, 12)
    assert due_after(date(2030, 7, 7), 20, Settings()) == date(2030, 7, 30)  # after a day in lieu
    assert due_after(date(2027, 7, 7), 20, Settings()) == date(2027, 7, 28)
    assert due_after(date(2027, 7, 7), 20, Settings(days_off="01-01")) == date(2027, 7, 27)
