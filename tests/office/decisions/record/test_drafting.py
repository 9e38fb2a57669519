"""The draft says what the journal says, in its order, and nothing its readers may not know."""

from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.people import Sex
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.sitting.sittings import CloseSession, CloseSitting, ResumeSitting, SuspendSitting
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.speaking.written_opinions import SendInWriting
from hub.meeting.votes.amendments import ProposeAmendment, WithdrawAmendment
from hub.meeting.votes.vote_end import CloseVote
from office.decisions.record.account import Account, Part
from office.decisions.record.drafting.floor import respondent, speaker_of
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.wording import SpeechText, Wording
from office.decisions.record.minutes.settings_views import spelled, stored_form
from tests.hub.golden.journals import FOLDER
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import Recorded, everything
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.drafting_helpers import (
    PRIVATE,
    discussing,
    golden_account,
    spoken,
)
from tests.office.public.publishing.published import sat

GOLDEN = [path for path in sorted(FOLDER.glob("*.jsonl")) if ".seen" not in path.name]


def worded(account: Account) -> str:
    return "\n".join(line.text for line in draft(account))


def delicate(record: Recorded) -> None:
    """Let everything happen that carries words, a vote without an item among it."""
    spoken(record, "A7")
    record.ask("A8", SendInWriting(request=record.ask("A8", AskToSpeak()), text=PRIVATE))
    amendment = record.ask(CLERK, ProposeAmendment(item="2", text=PRIVATE, person="A9"))
    record.ask(CLERK, WithdrawAmendment(amendment=amendment, reason=PRIVATE))
    vote = record.voting(title=PRIVATE)
    record.pressed(vote)
    record.over(vote)


def test_votes_stand_with_counts_percentages_and_outcome() -> None:
    told = worded(account_of(everything()))
    assert "57 đại biểu tán thành, bằng 67,06\u00a0% tổng số đại biểu và 81,43\u00a0%" in told
    assert "3 đại biểu không tán thành; 1 đại biểu không biểu quyết; 9 đại biểu có mặt" in told
    assert "“Nghị quyết bị nhầm”. Lần biểu quyết này bị hủy. Lý do: Nhầm nội dung." in told
    assert told.count("Nội dung được thông qua.") == 5


def test_attendance_names_the_absent_with_their_reasons() -> None:
    told = worded(account_of(everything()))
    assert "có mặt 70/85 đại biểu, đủ số đại biểu" in told
    assert "Vắng có lý do (15): Nguyễn Văn A71; Nguyễn Văn A72; " in told
    assert "Nằm viện" not in told


@pytest.mark.parametrize("part", Part)
def test_no_count_is_told_before_it_is_declared(part: Part) -> None:
    record = discussing()
    record.pressed(vote := record.voting(title="Chưa công bố"))
    record.ask(CHAIR, CloseVote(vote=vote))
    assert "Chưa công bố" not in worded(account_of(record, part))


def test_a_speech_has_its_length_its_event_and_its_words_marked() -> None:
    record = discussing()
    speech = spoken(record, "A7")
    lines = draft(
        account_of(record), transcripts={speech: SpeechText("Xin hỏi {x}", confirmed=False)}
    )
    first, words = (line for line in lines if line.speech == speech)
    assert first.text.startswith("Đại biểu Nguyễn Văn A7 (Tổ 7) phát biểu lúc 07 giờ 53 phút")
    assert first.text.endswith("trong 1 phút 52 giây.")
    assert record.rows[first.events[0] - 1].name == "FloorGiven"
    assert words.text == "Nội dung (máy ghi, chưa được xác nhận): “Xin hỏi {x}”"


def test_lines_keep_their_keys_and_order_while_the_sitting_goes_on() -> None:
    record = discussing()
    spoken(record, "A7")
    before = [line.key for line in draft(account_of(record))]
    record.ask(CHAIR, SuspendSitting(sitting="B1"), ResumeSitting(sitting="B1"))
    record.ask(CHAIR, FinishItem(item="2"), HandOverPresiding(to="A2"))
    record.ask("A2", CloseSitting(sitting="B1"))
    lines = draft(account_of(record))
    assert [line.key for line in lines][: len(before)] == before
    later = [line.key.partition(":")[0] for line in lines[len(before) :]]
    assert later == ["break", "break", "chair", "ended"]


def test_a_block_of_the_office_is_filled_in_and_stays_text() -> None:
    wording = Wording(changed={"item": "Mục {place}: {title} {0.__class__} {nothing}"})
    texts = [line.text for line in draft(account_of(discussing()), wording)]
    assert "Mục 2: Thảo luận {0.__class__} {nothing}" in texts


def test_what_was_done_behind_closed_doors_is_only_in_the_whole_account() -> None:
    record = discussing()
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason=PRIVATE))
    delicate(record)
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    spoken(record, "A10")
    public, whole = account_of(record), worded(account_of(record, Part.WHOLE))
    assert PRIVATE not in msgspec.json.encode(public).decode()
    assert [one.person for one in public.export.speeches] == ["A10"]
    assert "phần họp kín có biên bản riêng" in worded(public)
    assert whole.count(PRIVATE) == 3


@pytest.mark.parametrize("part", Part)
def test_of_a_state_secret_only_its_place_and_times_are_told(part: Part) -> None:
    record = discussing()
    delicate(record)
    record.ask(CHAIR, FinishItem(item="2"))
    account = account_of(record, part, secret=["2"])
    assert PRIVATE not in msgspec.json.encode(account).decode()
    assert account.export.speeches == account.export.votes == ()
    assert "2. Nội dung mật\nTừ 07 giờ 53 phút đến 07 giờ 55 phút." in worded(account)


@pytest.mark.slow
@pytest.mark.parametrize("path", GOLDEN, ids=lambda path: path.stem)
@pytest.mark.parametrize(("part", "language"), [(Part.OPEN, "vi"), (Part.WHOLE, "en")])
def test_every_line_of_any_journal_has_one_key_and_its_events(
    path: Path, part: Part, language: str
) -> None:
    account = golden_account(path, part)
    lines = draft(account, Wording(language))
    assert len({line.key for line in lines}) == len(lines)
    assert all(line.text and "{" not in line.text and "None" not in line.text for line in lines)
    assert all(
        0 < min(line.events) <= max(line.events) <= account.export.head.number for line in lines
    )
    assert {line.speech for line in lines} - {""} == {one.id for one in account.export.speeches}


def test_an_amendment_sent_ahead_does_not_begin_its_item() -> None:
    record = Recorded()
    record.opened()
    record.ask(CLERK, ProposeAmendment(item="2", text="Bỏ Điều 4", person="A9"))
    assert "Liên quan đến mục 2: Thảo luận\n" in worded(account_of(record))
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    record.opened("B2")
    record.ask(CHAIR, StartItem(item="2"))
    assert "\n2. Thảo luận\nBắt đầu lúc" in worded(account_of(record))


def test_an_answer_names_its_question() -> None:
    lines = worded(sat()[1]).splitlines()
    [place] = [place for place, line in enumerate(lines) if line.startswith("Trả lời cho")]
    assert "trả lời chất vấn lúc" in lines[place - 1]
    assert "A5 về “Nước sạch ven sông” (nêu lúc" in lines[place]


def test_a_delegate_who_answers_is_named_by_office_and_not_by_group() -> None:
    account = sat()[1]
    answer = next(one for one in account.export.speeches if one.kind == "answer")
    asker = next(one.person for one in account.export.questions)
    question = replace(account.export.questions[0], to=asker, office="Giám đốc", body="Sở Y tế")
    account = replace(account, export=replace(account.export, questions=(question,)))
    named = speaker_of(account, Wording(), replace(answer, person=asker))
    assert asker in account.delegates
    assert named.endswith("(Giám đốc Sở Y tế)")
    assert "Đại biểu" not in named


def test_who_is_questioned_is_named_with_office_and_body() -> None:
    accounts = (golden_account(path, Part.OPEN) for path in GOLDEN)
    account = next(one for one in accounts if one.export.questions)
    asked = msgspec.structs.replace(account.export.questions[0], office="Giám đốc", body="Sở Y tế")
    assert respondent("Lê Ý", asked) == "Lê Ý (Giám đốc Sở Y tế)"


def test_names_get_their_form_of_address_only_from_a_recorded_sex() -> None:
    record = discussing()
    assert "Điều hành: Nguyễn Văn A1." in worded(account_of(record))
    account = msgspec.structs.replace(account_of(record), sexes={CHAIR: Sex.FEMALE})
    assert "Điều hành: bà Nguyễn Văn A1." in worded(account)
    assert "Chủ tọa kỳ họp: bà Nguyễn Văn A1" in worded(account)


def test_the_digest_is_in_the_text_only_if_the_office_words_it_so() -> None:
    record = Recorded()
    record.opened()
    record.ask(CHAIR, CloseSitting(sitting="B1"), CloseSession())
    account = account_of(record)
    assert account.export.head.digest not in worded(account)
    original = Wording().originals()["journal"]
    own = stored_form("vi", "journal", original, spelled("vi", original + " {digest}"))
    lines = draft(account, Wording(changed={"journal": own}))
    assert any(account.export.head.digest in line.text for line in lines)


def test_the_heading_names_the_post_that_the_session_gave_its_chair() -> None:
    account = account_of(discussing())
    chair = msgspec.structs.replace(account.people[CHAIR], title="Bí thư, Phó Chủ tịch HĐND xã")
    export = msgspec.structs.replace(account.export, people=(chair,))
    account = msgspec.structs.replace(
        account, export=export, elected={CHAIR: ("Chủ tịch HĐND xã",)}
    )
    assert "Chủ tọa kỳ họp: Nguyễn Văn A1, Chủ tịch HĐND xã, Bí thư." in worded(account)
