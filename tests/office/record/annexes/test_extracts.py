"""An extract quotes the minutes on its own item, and nothing of the others."""

from msgspec.structs import replace

from office.record.account import Part
from office.record.annexes.extracts import Source, extract_of
from office.record.drafting import draft
from tests.hub.golden.journals import FOLDER
from tests.office.record.test_drafting import golden_account


def test_a_draft_adopted_on_a_list_gets_the_vote_in_the_final_words_without_the_list():
    account = golden_account(FOLDER / "v3-procedure.jsonl", Part.OPEN)
    lines = [replace(one, text=f"{one.key} sửa tay") for one in draft(account)]
    listed = {one.key for one in lines}
    decision = next(one for one in account.decisions if f"list:{one.vote}" in listed)
    said = [one.text for one in extract_of(account, decision, lines, Source(), "vi").blocks]
    assert f"result:{decision.vote} sửa tay" in said
    assert f"list:{decision.vote} sửa tay" not in said
    assert said[-1].endswith(f"trong đó có mục {account.places[decision.item]}.")
