"""Every kind of vote shows its figures, and names only where they are public."""

import pytest
from msgspec.structs import asdict, replace

from hub.meeting.kinds import Form
from office.decisions.record.account import Part
from office.public.publishing.sessions.public import CHOICES, Candidate
from office.public.publishing.sessions.serializers import SessionSerializer
from tests.hub.golden.journals import FOLDER
from tests.office.decisions.record.drafting_helpers import golden_account

pytestmark = pytest.mark.slow

NAMES = "//main//a[starts-with(@href, '/delegates/')]"


@pytest.mark.both_databases
def test_an_open_vote_names_everybody_under_their_choice(reader):
    vote = next(it for it in reader.session.votes if it.names)
    reader.read(vote.path)
    for choice in CHOICES:
        keys = [f"/delegates/{key}" for key, chose in vote.names.items() if chose == choice]
        assert reader.all(f"//*[@id='{choice}']//@href") == keys
    assert len(reader.all(NAMES)) == 85
    away = reader.all("//*[@id='absent']//a/text()")[0]
    assert f"{away} Vắng mặt" in reader.read(f"{vote.path}?place={away}", "//*[@class='pn you']")


@pytest.mark.both_databases
def test_other_votes_have_both_percentages_and_say_why_there_are_no_names(reader):
    secret = next(it for it in reader.session.votes if it.form is Form.SECRET)
    counts = dict(zip(CHOICES, (61, 9, 7, 3, 5), strict=True))
    whys = {Form.HANDS: "chỉ ghi tổng số", Form.NAMED: "không được công bố"}
    for form in Form:
        reader.publish(votes=(replace(secret, form=form, counts=counts, present=80),))
        said = reader.read(secret.path)
        assert "Cần 43/85, có 61. Quá nửa tổng số đại biểu." in said
        assert "Tán thành 61 71,76 % 76,25 %" in said
        assert whys.get(form, "không lưu ai chọn gì") in said
        assert not reader.all(f"{NAMES} | //main//form")


@pytest.mark.both_databases
def test_elections_and_ratings_have_a_row_for_each_person(reader):
    blank = replace(reader.session.votes[0], counts={}, passed=None, names=None)
    for counts, outcome, row in (
        ({"chosen": 68, "not_chosen": 17}, "elected", "68 (80,00 %) 17 (20,00 %) Trúng cử"),
        ({"high": 0, "confidence": 17, "low": 68}, "dismissal", "68 (80,00 %) Thuộc trường hợp"),
    ):
        one = Candidate(name="Lê Văn An", posts="Chủ tịch", counts=counts, outcome=outcome)
        reader.publish(votes=(replace(blank, candidates=(one,)),))
        assert row in reader.read(blank.path, "//tbody")
        assert ("để trúng cử" in reader.guest.page) == ("chosen" in counts)
        assert "Thông qua" not in reader.read("/sessions/1/votes")
    reader.publish(votes=(replace(blank, candidates=(one,), percent_of=80),))
    assert "68 (85,00 %)" in reader.read(blank.path, "//tbody")
    assert "80 phiếu" in reader.read(blank.path, "//thead")


@pytest.mark.long
@pytest.mark.parametrize("name", ["v3-personnel", "v3-procedure", "v3-questioning", "v6-places"])
def test_the_pages_of_any_journal_are_whole_in_english(reader, name):
    told = SessionSerializer(
        golden_account(FOLDER / f"{name}.jsonl", Part.OPEN), names=True
    ).session()
    reader.publish(**asdict(told))
    reader.guest.open("/choose?language=en&back=/")
    for vote in told.votes:
        said = reader.read(vote.path)
        assert "Declared at" in said
        assert ("Valid: " in said) == bool(vote.candidates)
        assert all(it.name in said for it in vote.candidates)
    for one in (told, *told.speeches, *told.questions[:1], *told.delegates[:5]):
        assert "None" not in reader.read(one.path)
