"""An extract quotes the minutes on its own item, and nothing of the others."""

from msgspec.structs import replace

from office.decisions.record.account import Decision
from office.decisions.record.annexes.extracts import IssuedMinutes, extract_of
from office.decisions.record.drafting.minutes import draft
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.drafting_helpers import discussing, spoken


def test_a_draft_adopted_on_a_list_gets_the_vote_in_the_final_words_without_the_list():
    record = discussing()
    speech = spoken(record, "A7")
    record.pressed(vote := record.voting())
    record.over(vote)
    decision = Decision("3", vote, passed=True)
    account = replace(account_of(record), voted_items={vote: ("3", "4")})
    lines = [replace(one, text=f"{one.key} sửa tay") for one in draft(account)]
    said = {one.text for one in extract_of(account, decision, lines, IssuedMinutes(), "vi").blocks}
    others = {one.text for one in lines if one.speech == speech or one.key == f"list:{vote}"}
    assert len(others) == 2
    assert not said & others
    assert {f"result:{vote} sửa tay", "quorum:B1 sửa tay", "[…]"} <= said
    assert any(one.endswith("trong đó có mục 3.") for one in said)
