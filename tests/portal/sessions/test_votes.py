"""Every kind of vote shows its figures, and names only where they are public."""

from msgspec.structs import replace

from hub.meeting.kinds import Form
from office.publishing.sessions.public import CHOICES, Candidate

NAMES = "//main//a[starts-with(@href, '/delegates/')]"


def test_an_open_vote_names_everybody_under_their_choice(reader):
    vote = next(it for it in reader.session.votes if it.names)
    reader.read(vote.path)
    for choice in CHOICES:
        keys = [f"/delegates/{key}" for key, chose in vote.names.items() if chose == choice]
        assert reader.all(f"//*[@id='{choice}']//@href") == keys
    assert len(reader.all(NAMES)) == 85
    away = reader.all("//*[@id='absent']//a/text()")[0]
    assert f"{away} Vắng mặt" in reader.read(f"{vote.path}?place={away}", "//*[@class='pn you']")


def test_other_votes_have_both_percentages_and_say_why_there_are_no_names(reader):
    secret = next(it for it in reader.session.votes if it.form is Form.SECRET)
    counts = dict(zip(CHOICES, (61, 9, 7, 3, 5), strict=True))
    whys = {Form.HANDS: "chỉ ghi tổng số", Form.NAMED: "không được công bố"}
    for form in Form:
        reader.publish(votes=(replace(secret, form=form, counts=counts, present=80),))
        said = reader.read(secret.path)
        assert "Cần 43/85, có 61." in said and "Tán thành 61 71,76 % 76,25 %" in said
        assert whys.get(form, "không lưu ai chọn gì") in said
        assert not reader.all(f"{NAMES} | //main//form")


def test_elections_and_ratings_have_a_row_for_each_person(reader):
    blank = replace(reader.session.votes[0], counts={}, passed=None, names=None)
    for counts, outcome, row in (
        ({"chosen": 68, "not_chosen": 17}, "elected", "68 (80,00 %) 17 (20,00 %) Trúng cử"),
        ({"high": 0, "confidence": 17, "low": 68}, "dismissal", "68 (80,00 %) Từ hai phần ba"),
    ):
        one = Candidate(name="Lê Văn An", posts="Chủ tịch", counts=counts, outcome=outcome)
        reader.publish(votes=(replace(blank, candidates=(one,)),))
        assert row in reader.read(blank.path, "//tbody")
        assert ("để trúng cử" in reader.guest.page) == ("chosen" in counts)
        assert "THÔNG QUA" not in reader.read("/sessions/1/votes")
