"""What the annexes tell, and what they keep from the press."""

import msgspec
import pytest
from msgspec.structs import replace

from hub.meeting.votes.vote_end import CloseVote
from office.decisions.record.account import Part
from office.decisions.record.annexes import annex_files, annexes_of
from office.decisions.record.annexes.files import annex_contents, makers_of
from office.text.official.document import Table
from tests.hub.golden.journals import FOLDER
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.records import Recorded, everything
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.drafting_helpers import (
    PRIVATE,
    discussing,
    golden_account,
    spoken,
)
from tests.office.text.official.papers import pages_of

pytestmark = pytest.mark.usefixtures("bundled")


def told(anything):
    return msgspec.json.encode(anything).decode()


def subjects(account, language="vi"):
    return {one.key: one for one in annex_contents(account, language)}


@pytest.fixture(scope="module")
def account():
    return account_of(everything())


def test_a_named_vote_adds_up_by_name_and_by_group(account):
    results, names, groups = subjects(account)["votes"].data
    assert results.rows[0][1:5] == ("Nghị quyết ghi danh", 57, 3, 1)
    own = [row for row in names.rows if row[0] == 1]
    against = [row[3] for row in own if row[-1] == "Không tán thành"]
    assert (len(own), against) == (70, ["Nguyễn Văn A1", "Nguyễn Văn A2", "Nguyễn Văn A3"])
    counts = zip(*(row[3:] for row in groups.rows if row[0] == 1), strict=True)
    assert [sum(column) for column in counts] == [57, 3, 1, 9]
    assert {row[1] for row in names.rows} == {"Nghị quyết ghi danh", "Nghị quyết bị nhầm"}


def test_no_names_without_choices_and_no_count_before_it_is_declared(account):
    unnamed = tuple(replace(one, choices=None) for one in account.export.votes)
    votes = subjects(replace(account, export=replace(account.export, votes=unnamed)))["votes"]
    assert "Nguyễn" not in told(votes)
    record = discussing()
    record.pressed(vote := record.voting())
    record.ask(CHAIR, CloseVote(vote=vote))
    assert list(subjects(account_of(record))) == ["attendance"]


def test_on_paper_a_vote_that_went_alike_refers_to_the_first():
    record = discussing()
    for _ in range(2):
        record.pressed(vote := record.voting())
        record.over(vote)
    votes = told(annexes_of(account_of(record), "vi")[1])
    assert votes.count("Tán thành (70): ") == votes.count("như ở lần biểu quyết 1.") == 1


def test_the_counting_record_has_the_figures_of_paper_and_of_the_electronic_box(account):
    paper, box = map(told, subjects(account)["counting"].sections)
    assert "Số phiếu thu về: 67 phiếu" in paper
    assert "Số phiếu tán thành: 50 phiếu, bằng 58,82" in box
    assert "……" not in paper + box


def test_speaking_times_are_summed_with_the_longest_first():
    record = discussing()
    for person in ("A7", "A8", "A8"):
        spoken(record, person)
    people, groups = subjects(account_of(record))["speaking"].data
    assert people.rows == ((1, "Nguyễn Văn A8", 2, 224), (2, "Nguyễn Văn A7", 1, 112))
    assert groups.rows[0] == (1, "Tổ 8", 2, 224)


def test_the_press_gets_no_choice_no_reason_and_no_written_words(account):
    whole = subjects(account).values()
    assert "Nằm viện" not in told([one.sections for one in whole])
    assert not any(word in told([one.press for one in whole]) for word in ("Nằm viện", "Nguyễn"))
    asking = golden_account(FOLDER / "v3-questioning.jsonl", Part.OPEN)
    questioning = subjects(asking)["questioning"]
    written = [one.text for one in asking.export.questions if one.text]
    assert any(words in told(questioning.sections) for words in written)
    assert not any(words in told(questioning.press) for words in written)


def test_a_closed_sitting_is_only_in_the_whole_account_which_has_no_page_for_the_press():
    record = discussing_in_private()
    assert PRIVATE not in told(subjects(account_of(record)))
    whole = account_of(record, Part.WHOLE)
    assert PRIVATE in told(subjects(whole))
    assert {name.rpartition(".")[2] for name, _ in annex_files(whole, "vi")} == {"csv", "xlsx"}


def discussing_in_private():
    record = Recorded()
    record.opened(closed=True)
    record.pressed(vote := record.voting(title=PRIVATE))
    record.over(vote)
    return record


def test_the_page_for_the_press_is_one_page_and_says_what_is_left_out(account):
    export = replace(account.export, votes=account.export.votes[:1] * 60)
    many = replace(account, export=export, counted={})
    (page,) = pages_of(makers_of(many, "vi")["bieu-quyet-bao-chi.pdf"]())
    assert f"Còn {60 - page.count('Nghị quyết ghi danh')} dòng nữa" in page


@pytest.mark.parametrize("name", ["v3-personnel", "v3-questioning", "v6-places"])
@pytest.mark.parametrize("language", ["vi", "en"])
def test_the_annexes_of_any_journal_are_whole(name, language):
    account = golden_account(FOLDER / f"{name}.jsonl", Part.OPEN)
    annexes = annexes_of(account, language)
    tables = [one for annex in annexes for one in annex.blocks if isinstance(one, Table)]
    tables += [one for subject in annex_contents(account, language) for one in subject.data]
    assert tables
    assert all(len(row) == len(one.heads) for one in tables for row in one.rows)
    assert "None" not in told(tables)
