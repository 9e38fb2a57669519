"""Every paper counts apart those whom a vote could not reach."""

import pytest

from office.decisions.record.account import Part
from office.decisions.record.annexes.files import annex_contents
from office.decisions.record.archive.akoma import debate_xml
from office.decisions.record.drafting.minutes import draft
from tests.hub.golden.journals import FOLDER
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.drafting_helpers import golden_account
from tests.office.decisions.record.repeats_helpers import texts
from tests.office.decisions.record.unreached_helpers import with_two_votes


@pytest.fixture(scope="module")
def held():
    record, named, secret = with_two_votes()
    return account_of(record), named, secret


def test_the_minutes_and_the_counting_record(held):
    account, named, secret = held
    told = texts(account)
    assert (
        "; 3 đại biểu có mặt không tham gia; 2 đại biểu có mặt bị mất kết nối, không có phiếu."
        in told[f"result:{named}"]
    )
    assert (
        "6 đại biểu không biểu quyết; 2 đại biểu có mặt không có phiếu, có thể do mất kết nối."
        in told[f"result:{secret}"]
    )
    record = [block.text for block in account.counted["vi"][secret]]
    assert "- Không có phiếu, có thể do mất kết nối: 2 đại biểu" in "".join(record)


def test_a_room_that_never_reported():
    told = texts(golden_account(FOLDER / "v15-unreached.jsonl", Part.OPEN))
    (result,) = (text for key, text in told.items() if key.startswith("result:"))
    assert (
        "1 đại biểu có mặt không tham gia; 1 đại biểu có mặt bị mất kết nối, không có phiếu; "
        "1 đại biểu ở điểm cầu không báo số." in result
    )


def test_exports_keep_them_in_not_voted_and_name_nobody_of_a_secret_ballot(held):
    account, named, secret = held
    votes = account.votes[named], account.votes[secret]
    assert [(vote.tally.not_voted, vote.unreached, vote.unreached_people) for vote in votes] == [
        (5, {"cut_off": 2}, {"A69": "cut_off", "A70": "cut_off"}),
        (2, {"maybe_cut_off": 2}, {}),
    ]
    xml = debate_xml(account, draft(account), "vi").decode()
    assert 'refersTo="#not_voted" value="5"' in xml
    assert 'refersTo="#cut_off" value="2"' in xml


def test_the_annex_names_them_under_their_own_heading(held):
    (votes,) = (subject for subject in annex_contents(held[0], "vi") if subject.key == "votes")
    _, names, groups = votes.data
    cut_off = [row[3] for row in names.rows if row[-1] == "Mất kết nối, không có phiếu"]
    assert cut_off == ["Nguyễn Văn A69", "Nguyễn Văn A70"]
    assert [sum(row[column] for row in groups.rows) for column in (-2, -1)] == [3, 2]
