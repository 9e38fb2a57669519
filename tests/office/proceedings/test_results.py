"""A body's papers state what its votes decided, and keep guests' words apart from its own."""

import pytest

from hub.errors import UserError
from hub.meeting.agenda.programme import DropItem
from hub.meeting.kinds import Choice
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.host_state import MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.app.signed_results import refuse_signed
from office.meetings.rules import Guest
from office.outgoing.operations import check_signing
from office.outgoing.tables import outgoing
from office.proceedings.papers import Kind, MeetingPaperKey
from office.proceedings.wording import Writer
from office.record.loader import strictly_open_account
from office.tasks.tables import tasks
from tests.hub.meeting.sentences import CHAIR
from tests.office.meetings.council import STANDING, opening
from tests.office.proceedings.test_papers import clerk as clerk
from tests.office.proceedings.test_papers import path_of

ROAD = "Kinh phí sửa đường"
AGENDA = (ROAD, "Đầu tư công", Item(id="9", title="Nhà văn hóa", parent="11"))
FIRST, PARENT, PART = "10", "11", "9"
GUESTS = Guest(person="X6", title="Giám đốc Sở Tài chính"), Guest(person="X2", represents="A20")


def on_last_vote(command, **fields):
    return lambda meeting: command(vote=next(reversed(meeting.votes)), **fields)


def vote(ballots, item=FIRST, title=ROAD):
    """The head's ballot comes first."""
    choices = (Choice.FOR if letter == "y" else Choice.AGAINST for letter in ballots)
    cast = zip((CHAIR, "A2", "A10", "A20"), choices, strict=True)
    return [
        (CHAIR, PrepareVote(title=title, item=item, about=THE_DRAFT)),
        (CHAIR, on_last_vote(OpenVote, repeat_reason="Xem xét lại")),
        *((who, on_last_vote(CastBallot, choice=choice)) for who, choice in cast),
        (CHAIR, on_last_vote(CloseVote)),
        (CHAIR, on_last_vote(DeclareResult)),
    ]


ANNUL = CHAIR, on_last_vote(AnnulVote, reason="Nhầm")


def duty(item=FIRST, kind=NoteKind.CONCLUSION, **fields):
    fields |= {"text": "Bố trí 500 triệu đồng", "assignee": "Sở Tài chính", "due": "2099-01-01"}
    return CHAIR, WriteNote(item=item, kind=kind, **fields)


def hold(clerk, *script):
    plan = clerk.council.plan(
        STANDING, agenda=AGENDA, guests=GUESTS, purpose=MeetingPurpose.APPRAISAL
    )
    end = CHAIR, CloseSitting(sitting="B1")
    return clerk.office.hub.prepare(plan, *opening(plan), *script, end)


def papers(clerk, number, item=FIRST):
    account = strictly_open_account(clerk.office.hub.doors.settings, clerk.engine, number)
    writer = Writer(account, account.host, {})
    return {kind: writer.lines(MeetingPaperKey(number, kind, item)) for kind in Kind}


@pytest.mark.slow
def test_the_notice_states_the_standing_result_and_duties_against_it_are_flagged(clerk):
    failed = f"Không thông qua “{ROAD}” (2/4"
    cases = [
        (vote("nyyn"), FIRST, failed, "rejected"),
        (vote("yyyy", title=f"Thông qua {ROAD.lower()}"), FIRST, f"Thông qua “{ROAD}”", ""),
        (vote("nyyn", title=f"Xem xét, biểu quyết thông qua {ROAD}"), FIRST, failed, "rejected"),
        (vote("yynn"), FIRST, "ngang nhau", ""),
        ([*vote("yyyy"), ANNUL], FIRST, "không có kết quả", "void"),
        ([*vote("yyyy"), ANNUL, *vote("yyyn")], FIRST, "(3/4", ""),
        ([*vote("yyyy"), *vote("nyyn")], FIRST, failed, "rejected"),
        ([*vote("nyyn"), *vote("yyyy")], FIRST, "(4/4", ""),
        ([*vote("nyyn"), *vote("yyyy"), ANNUL], FIRST, failed, "rejected"),
        (vote("nyyn"), PART, failed, ""),
        (vote("nyyn", PARENT), PART, failed, "rejected"),
        (vote("nyyn", PART), PARENT, failed, "rejected"),
        ([(CHAIR, DropItem(item=PART, reason="Chưa đủ hồ sơ"))], PART, "rút khỏi", "dropped"),
    ]
    for script, item, result, warning in cases:
        lines = papers(clerk, hold(clerk, duty(item), duty(item, NoteKind.PROMISE), *script), item)
        [stated] = [line.text for line in lines[Kind.CONCLUSIONS] if line.figures]
        assert result in stated
        for kind in (Kind.CONCLUSIONS, Kind.APPRAISAL, Kind.HEARING):
            warnings = {line.warning for line in lines[kind] if line.note}
            assert warnings == {warning and f"proceedings.warning_{warning}"}, (stated, kind)


REMARKS = [
    (CHAIR, WriteNote(item=FIRST, speaker=speaker, text=words))
    for speaker, words in (("A2", "Cần rà soát"), ("X6", "Đã đủ vốn"), ("X2", "Nên hoãn"))
]


def test_only_members_remarks_are_the_bodys_opinion(clerk):
    unnamed = CHAIR, WriteNote(item=FIRST, text="Chưa rõ nguồn")
    lines = papers(clerk, hold(clerk, *REMARKS, unnamed, duty(speaker="X6")))
    texts = {kind: "\n".join(line.text for line in own if line.text) for kind, own in lines.items()}
    assert "ý kiến cụ thể\n- Cần rà soát.\n- Chưa rõ nguồn.\nII." in texts[Kind.APPRAISAL]
    assert [line.warning for line in lines[Kind.APPRAISAL] if line.warning] == [
        "proceedings.warning_no_speaker",
        "proceedings.warning_outsider",
    ]
    for kind, words in texts.items():
        assert "Giám đốc Sở Tài chính (khách mời) đề nghị: Bố trí" in words
        for remark, label in (("Đã đủ vốn", "(khách mời)"), ("Nên hoãn", "(dự thay ")):
            labelled = [label in line.text for line in lines[kind] if remark in line.text]
            assert labelled == ([] if kind is Kind.CONCLUSIONS else [True])


@pytest.mark.slow
@pytest.mark.timeout(120)
async def test_clerk_and_signer_are_warned_and_an_outdated_paper_is_not_signed(clerk, office):
    number = hold(clerk, *REMARKS, duty(), duty(PART), *vote("nyyn"))
    annul = ANNUL[1](office.meeting(number))
    clerk.start()
    notice = path_of(number, "conclusions")
    assert "with a warning" in clerk.post(notice, "submit")
    assert clerk.rows(outgoing) == []
    assert f"Không thông qua “{ROAD}” (2/4" in clerk.read(notice)
    assert "không được thông qua" in clerk.read(path_of(number, f"appraisal-{FIRST}"))
    for name in ("conclusions", f"appraisal-{FIRST}", f"appraisal-{PART}"):
        assert clerk.post(path_of(number, name), "submit", confirmed="on") == ""
    for page in ("/office/signing/1", "/office/outgoing/1"):
        assert clerk.web.follow(clerk.web.open(page)) == notice
        assert "did NOT pass. “Bố trí 500 triệu" in clerk.web.text()
    settings = office.hub.doors.settings
    check_signing(clerk.engine, settings, 1)

    async with office.hub.screen(CHAIR, "desk", session=number) as desk:
        await desk.ask(annul)
    for paper in (1, 2):
        with pytest.raises(UserError, match="votes_changed"):
            check_signing(clerk.engine, settings, paper)
    check_signing(clerk.engine, settings, 3)


@pytest.mark.slow
def test_a_notice_may_state_only_a_rejection_which_is_then_final(clerk, office):
    number = hold(clerk, *vote("nyyn"))
    clerk.start()
    clerk.issue(path_of(number, "conclusions"))
    assert clerk.rows(tasks) == []
    meeting = office.meeting(number)
    with pytest.raises(UserError, match="minutes_signed"):
        refuse_signed(clerk.engine, number, meeting, ANNUL[1](meeting))
