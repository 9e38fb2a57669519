"""A body's papers are worded as offices word them."""

from datetime import date

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import RequestKind
from hub.meeting.people import Sex
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.host_state import MeetingPurpose, Note, NoteKind
from office.decisions.record.loader import strictly_open_account
from office.oversight.proceedings.appraisals import AppraisalTarget, set_target
from office.oversight.proceedings.papers import Kind, MeetingPaperKey
from office.oversight.proceedings.wording import (
    TOPICS,
    Fragment,
    Writer,
    printed_fragments,
    say,
    with_terms,
)
from office.sessions.documents.rules import Kind as DocumentKind
from tests.office.oversight.proceedings.papers_helpers import clerk as clerk
from tests.office.oversight.proceedings.papers_helpers import path_of
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.meetings.council import LEGAL, opening


@pytest.mark.parametrize(
    ("words", "body", "due", "expected"),
    [
        (
            "Sửa chợ",
            "UBND xã",
            "2027-03-05",
            "Sửa chợ. Giao UBND xã thực hiện, hoàn thành trước ngày 05/03/2027.",
        ),
        (
            "Giao UBND xã sửa chợ.",
            "UBND xã",
            "2027-03-05",
            "Giao UBND xã sửa chợ, hoàn thành trước ngày 05/03/2027.",
        ),
        (
            "Sửa trước 05/03/2027",
            "UBND",
            "2027-03-05",
            "Sửa trước 05/03/2027. Giao UBND thực hiện.",
        ),
        ("Sửa chợ", "", "2027-03-05", "Sửa chợ. Hoàn thành trước ngày 05/03/2027."),
        ("Thống nhất", "", "", "Thống nhất."),
    ],
)
def test_a_conclusion_says_once_who_acts_and_by_when(words, body, due, expected):
    note = Note(id="1", kind=NoteKind.CONCLUSION, text=words, assignee=body, due=due)
    assert with_terms(note) == expected


def test_minutes_name_each_speaker_once_and_guess_nobodys_sex(clerk):
    plan = clerk.council.plan(LEGAL)
    known = {"A12": ("Lê An", Sex.FEMALE), "A13": ("Vũ Hà", Sex.MALE), "A14": ("Hồ Thị Mai", None)}
    people = [
        replace(one, name=known[one.id][0], sex=known[one.id][1]) if one.id in known else one
        for one in plan.people
    ]
    plan = replace(plan, people=tuple(people))
    script = [GiveFloorTo(person=key, kind=RequestKind.DISCUSSION) for key in (*known, "A13")]
    script.append(WriteNote(item="1", speaker="A12", text="Cần rà soát"))
    number = clerk.office.hub.prepare(plan, *opening(plan), *(("A10", one) for one in script))
    account = strictly_open_account(clerk.office.hub.doors.settings, clerk.engine, number)
    lines = Writer(account, account.host, {}).lines(MeetingPaperKey(number, Kind.MINUTES))
    assert [line.text for line in lines if line.text.startswith("- ")] == [
        "- Ông Vũ Hà, Ủy viên phát biểu.",
        "- Hồ Thị Mai, Ủy viên phát biểu.",
        "- Bà Lê An, Ủy viên: Cần rà soát.",
    ]


@pytest.mark.slow
def test_an_appraisal_cites_its_submission_and_prints_no_empty_heading(clerk, office):
    number = clerk.council.held(LEGAL, purpose=MeetingPurpose.APPRAISAL)
    with papers_in(office.hub.data) as dossier:
        for item in ("7", "8"):
            facts = {"number": f"4{item}/TTr-UBND", "day": date(2026, 11, 5), "body": "UBND xã"}
            dossier.add(item=item, kind=DocumentKind.SUBMISSION, **facts)
    with clerk.change() as tx:
        set_target(
            tx, MeetingPaperKey(number, Kind.APPRAISAL, "1"), AppraisalTarget(1, "7", "", "")
        )
    clerk.start()
    words = clerk.read(path_of(number, "appraisal-1"))
    for phrase in (
        "kèm theo Tờ trình số 47/TTr-UBND ngày 05 tháng 11 năm 2026 của UBND xã. Chủ trì",
        "I. Ý KIẾN THẨM TRA",
        "……/BC-BPC",
        "ngày … tháng … năm ……",
    ):
        assert phrase in words
    assert "Về tính khả thi" not in words


def test_an_appraisal_prints_only_the_topics_that_were_written():
    def printed(*opinions, **written):
        keys = ["part_opinions", *(key for topic in TOPICS for key in (f"topic_{topic}", topic))]
        lines = [Fragment(key, written.get(key, "") if key in TOPICS else say(key)) for key in keys]
        if opinions:
            lines += [
                Fragment("topic_details", say("topic_details")),
                Fragment("opinion:1", *opinions),
            ]
        lines.append(Fragment("part_proposals", say("part_proposals")))
        return [line.text for line in printed_fragments(lines)][1:-1]

    assert printed() == ["Không có ý kiến riêng về nội dung này."]
    assert printed("- Cần rà soát.") == ["- Cần rà soát."]
    assert printed("- Cần rà soát.", feasibility="Đủ kinh phí.") == [
        "1. Về tính khả thi và nguồn lực thực hiện",
        "Đủ kinh phí.",
        "2. Các ý kiến cụ thể",
        "- Cần rà soát.",
    ]
