"""Every default time limit with its source. The text `deadlines.rule_<code>` names each."""

from datetime import date
from typing import NamedTuple

from hub.meeting.rules import laws
from hub.meeting.rules.laws import Law

# 27 July. Published calendars list it; the Labour Code's amendment itself was not available.
NEW_HOLIDAY = date(2027, 7, 27)


class Limit(NamedTuple):
    """Without a `law` it is the council's own choice. With one, it applies from that law's day."""

    code: str
    days: int
    law: Law | None = None
    article: str = ""
    working: bool = False
    before: bool = False  # counted back from its event
    unverified: bool = False  # the text was not available, or does not clearly say so
    also: tuple[Law, str] | None = None
    # Where a council changes it: the "table" of limits, its module's "settings", the "form" of
    # each case, or "nowhere".
    changed_in: str = "table"


_MODEL, _COMMUNE, _GUIDE = laws.PROVINCE_MODEL, laws.COMMUNE_MODEL, laws.SUPERVISION_GUIDE
_REPORTED_BACK = laws.COUNCIL_LETTERS, "20(5)"

LIMITS = (
    # Before a session
    Limit("first_session", 45, laws.LOCAL_GOVERNMENT, "34(1)"),
    Limit(
        "session_notice",
        20,
        _MODEL,
        "6(1)",
        before=True,
        also=(_COMMUNE, "6(1)"),
        changed_in="settings",
    ),
    # Article 6(1) leaves thematic and urgent sessions to the Standing Committee, with no limit.
    Limit("special_session_notice", 7, before=True),
    Limit("session_reply", 7, before=True, changed_in="settings"),
    # The article leaves open whether they must reach the Office or the delegates by then.
    Limit(
        "session_documents",
        15,
        _MODEL,
        "12(1)",
        before=True,
        unverified=True,
        also=(_COMMUNE, "12(1)"),
        changed_in="settings",
    ),
    Limit("special_session_documents", 5, before=True),
    Limit("draft_advice", 10),
    Limit("draft_file", 15, _MODEL, "28(1)", before=True, also=(_COMMUNE, "27(1)")),
    Limit(
        "verification_report",
        5,
        _MODEL,
        "28(3)",
        working=True,
        before=True,
        also=(_COMMUNE, "27(3)"),
    ),
    Limit("questioning_report", 20, _GUIDE, "26(1)", before=True),
    Limit("questioning_call", 30, _GUIDE, "19(1)", before=True),
    Limit("questioning_proposals", 20, _GUIDE, "19(2)", before=True),
    Limit("questioning_committees", 15, _GUIDE, "21(1)", before=True),
    Limit("questioning_topics", 10, _GUIDE, "21(2)", before=True),
    Limit("questioning_respondents", 5, _GUIDE, "22(1)(a)", before=True),
    Limit("questioning_programme", 3, _GUIDE, "22(1)(b)", before=True),
    # After a session
    Limit("written_answer", 20, _GUIDE, "25(2), 31(2)", changed_in="settings"),
    Limit("answer_contest", 30, _GUIDE, "25(4), 31(4)"),
    Limit("election_ratification", 5, laws.LOCAL_GOVERNMENT, "36(7)", working=True),
    Limit("confidence_publication", 3, laws.CONFIDENCE, "19(6)"),
    Limit("resolution_publication", 10, _MODEL, "19(2)"),
    Limit("resolution_effect", 10, laws.LAWMAKING, "53", changed_in="form"),
    Limit("minutes", 10, changed_in="settings"),
    # Voters' petitions
    Limit("petition_summary", 3, laws.VOTER_CONTACT, "41(2)", working=True),
    Limit("petition_central", 60, laws.VOTER_CONTACT, "49(1)"),
    Limit("petition_local", 30, laws.VOTER_CONTACT, "50(1)"),
    Limit("petition_report", 30, laws.VOTER_CONTACT, "50(2)", before=True),
    Limit("petition_publication", 15, laws.VOTER_CONTACT, "51(1)", working=True),
    Limit("petition_again", 15),
    Limit("petition_evaluation", 5, working=True),
    # Supervision
    Limit("programme_proposals", 30, _GUIDE, "5(1)", before=True),
    Limit("programme_standing", 7, _GUIDE, "9(1)"),
    Limit("programme_plan", 7, _GUIDE, "10(1)"),
    Limit("programme_report", 15, _GUIDE, "11(1), 14(1)", before=True),
    Limit("supervision_plan_council", 30, _GUIDE, "40(4)(a)"),
    Limit("supervision_plan", 15, _GUIDE, "43(4)(a), 46(3)(a)"),
    Limit("supervision_notice", 10, _GUIDE, "48(1), 49(5)", before=True),
    Limit("supervision_answer", 20, _GUIDE, "40(4)(a), 43(4)(a), 46(3)(a)"),
    # These articles cover surveys for an appraisal or a hearing. None covers a team's visit.
    Limit("supervision_visit", 10, _GUIDE, "18(4), 37(4)", before=True, unverified=True),
    Limit("hearing_plan", 10, _GUIDE, "36(2)", before=True),
    Limit("survey_notice", 10, _GUIDE, "18(4), 37(4)", before=True),
    Limit("supervision_reply", 15, laws.SUPERVISION, "32(2), 35(2), 38(2)"),
    Limit("supervision_reply_complex", 30, laws.SUPERVISION, "32, 35, 38"),
    # Tasks
    Limit("task_resolution", 90),
    Limit("task_promise", 60),
    Limit("task_conclusion", 60),
    Limit("task_document", 10, working=True),
    Limit("task_instruction", 10, working=True),
    Limit("task_petition", 30),
    Limit("task_step", 10),
    Limit("task_explanation", 15, laws.SUPERVISION, "40(3)"),
    Limit("task_explanation_complex", 30, laws.SUPERVISION, "40(3)"),
    # Letters
    Limit(
        "complaint_handling",
        7,
        laws.COMPLAINTS_AMENDMENT,
        "2(15)(b)",
        working=True,
        also=(laws.COMPLAINTS, "27"),
    ),
    Limit("complaint_settlement", 30, laws.COMPLAINTS, "28", unverified=True, also=_REPORTED_BACK),
    Limit("denunciation_handling", 5, laws.DENUNCIATIONS, working=True, unverified=True),
    Limit("denunciation_answer", 20, laws.DENUNCIATIONS, unverified=True, also=_REPORTED_BACK),
    Limit("feedback_handling", 10, laws.RECEPTION, "28", working=True, unverified=True),
    Limit("feedback_answer", 30),
    Limit("result_to_citizen", 5, laws.RECEPTION, working=True, unverified=True),
    # What citizens send through the portal
    Limit("case_answer", 5, working=True),
    Limit("case_urgent", 1, working=True),
    Limit("case_again", 5, working=True),
    Limit("case_question", 5, working=True),
    Limit("case_confirmation", 7, changed_in="nowhere"),
    Limit("voter_message", 15, changed_in="settings"),
    Limit("voter_question", 20, changed_in="form"),
    Limit("consultation", 10, unverified=True, changed_in="form"),
    # Citizens' requests about their personal data
    Limit("data_request_reply", 2, laws.PERSONAL_DATA, "5", working=True),
    Limit("access_request", 10, laws.PERSONAL_DATA, "5(3)"),
    Limit("access_request_extension", 10, laws.PERSONAL_DATA, "5(3)"),
    Limit("objection_request", 15, laws.PERSONAL_DATA, "5(2), 5(5)"),
    Limit("objection_request_extension", 15, laws.PERSONAL_DATA, "5(2), 5(5)"),
    Limit("erasure_request", 20, laws.PERSONAL_DATA, "5(4)"),
    Limit("erasure_request_extension", 20, laws.PERSONAL_DATA, "5(4)"),
)
BY_CODE = {limit.code: limit for limit in LIMITS}

# For what began before the law above took effect, or under a release that counted this way.
FORMER = (
    Limit("complaint_handling", 10, laws.COMPLAINTS, "27"),
    Limit("supervision_notice", 7, before=True),
    Limit("supervision_visit", 7, before=True),
    Limit("resolution_publication", 5, working=True),
    Limit("verification_report", 5, before=True),
)


def usual_days(code: str) -> int:
    return BY_CODE[code].days


def citation_of(limit: Limit, language: str) -> str:
    """Return an empty text for the council's own choice."""
    sources = (limit.law and (limit.law, limit.article), limit.also)
    return "; ".join(laws.cite(*source, language) for source in sources if source)
