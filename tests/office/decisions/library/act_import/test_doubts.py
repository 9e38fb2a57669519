"""A sentence about force that was not understood is put before a clerk."""

from datetime import date

import pytest

from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.acts import load_acts
from office.decisions.library.doubts import load_unclear
from office.decisions.record.life.tables import entered, links
from tests.office.casework.tasks.workshop import Workshop
from tests.office.decisions.library.act_import.helpers import decide, imported
from tests.office.decisions.library.act_import.samples import REPEAL, choose, resolution
from tests.office.oversight.supervision.life.library_helpers import press

SENTENCE = "Điều 1 có hiệu lực khi Chính phủ ban hành hướng dẫn."
UNCLEAR = f"{resolution(12)}Điều 3. {'Các xã thi hành. ' * 40}{SENTENCE}"
ACT = "/office/library/n1"


def status(backoffice):
    with backoffice.office.connect() as connection:
        return load_acts(connection, ["n1"], date(2026, 1, 1))["n1"].status


@pytest.mark.both_databases
def test_the_sentence_is_quoted_and_erased_with_its_act(backoffice):
    page = imported(backoffice, {"a.txt": UNCLEAR})
    assert "Có câu về hiệu lực chưa đọc được" in page
    assert f"<b>{SENTENCE}</b>" in page
    assert f'lang="vi">{SENTENCE}</blockquote>' in backoffice.clerk.open(ACT).text
    assert status(backoffice) == "unchecked"
    backoffice.clerk.open(PATH)
    decide(backoffice, act="remove", acts=["1"])
    with backoffice.office.connect() as connection:
        assert load_unclear(connection, "n1") == []


@pytest.mark.parametrize("where", ["list", "page"])
def test_a_doubt_in_a_checked_acts_new_text_needs_another_confirmation(backoffice, where):
    imported(backoffice, {"a.txt": resolution(12), "b.txt": UNCLEAR})
    press(Workshop(backoffice), "n1", "check")
    assert status(backoffice) == "in_force"
    choose(backoffice.clerk, 1, "take")
    assert (status(backoffice), backoffice.rows(entered, "checked")) == ("uncertain", [(True,)])
    assert SENTENCE in backoffice.clerk.open(PATH).text

    if where == "list":
        decide(backoffice, act="remove", acts=["1"])  # it may be public, so it is not deleted
        decide(backoffice, act="confirm", acts=["1"], shown=["1"])
    else:
        press(Workshop(backoffice), "n1", "check")
    assert status(backoffice) == "in_force"
    assert SENTENCE not in backoffice.clerk.open(PATH).text


def repealing(words):
    return resolution(12, f"{REPEAL.removesuffix('.')} {words}.")


@pytest.mark.both_databases
def test_a_limited_repeal_is_not_confirmed_in_bulk(backoffice):
    files = {"a.txt": resolution(11), "b.txt": repealing("trên địa bàn xã Vinh Phong")}
    page = imported(backoffice, files)
    assert page.count("“trên địa bàn xã Vinh Phong”") == 2  # beside the act and the relation
    press(Workshop(backoffice), "n1", "check")
    backoffice.clerk.open(PATH)
    answer = decide(backoffice, act="confirm", acts=["2"], shown=["2"], relations=["1"])
    assert "Quan hệ này đọc từ một câu chưa rõ" in answer.text
    assert status(backoffice) == "uncertain"

    decide(backoffice, act="confirm", relations=["1"], answered=["1"])
    assert status(backoffice) == "annulled"


@pytest.mark.both_databases
def test_a_title_is_compared_when_its_act_arrives(backoffice):
    imported(backoffice, {"a.txt": repealing("về chính sách hỗ trợ")})
    assert backoffice.rows(entered, "doubts") == [("force_unclear",)]
    imported(backoffice, {"b.txt": resolution(11)})
    assert backoffice.rows(entered, "doubts") == [("",), ("",)]


def test_a_confirmed_repeal_is_proposed_again_if_the_real_title_is_shorter(backoffice):
    imported(backoffice, {"a.txt": repealing("về chính sách hỗ trợ hộ nghèo của tỉnh")})
    decide(backoffice, act="confirm", relations=["1"])
    assert backoffice.rows(links, "state") == [("confirmed",)]
    assert "“hộ nghèo”" in imported(backoffice, {"b.txt": resolution(11)})
    assert backoffice.rows(links, "state") == [("proposed",)]
