"""Whatever takes something back has twins, and they differ only as declared."""

import os
import re
import subprocess
import sys

import pytest

from tests.twins.case import Case, Stays
from tests.twins.crawl import Place
from tests.twins.differences import differences, judge
from tests.twins.operations import ROOT, is_performed, operations
from tests.twins.pair import GROUPS, cases_of, exemptions


def test_each_operation_has_twins_or_a_reason():
    cases = [case for group in GROUPS for case in cases_of(group)]
    played = {operation for case in cases for operation in case.takes_back}
    assert sorted(operations() - played - exemptions().keys()) == []
    assert sorted(exemptions().keys() - (operations() - played)) == []
    assert len({case.own_mark() for case in cases}) == len(cases)


def test_the_tests_that_stand_in_for_twins_exist():
    named = re.findall(r"tests/[\w/]+\.py", " ".join(exemptions().values()))
    assert named
    assert [path for path in named if not (ROOT / path).exists()] == []


def test_an_operation_counts_only_if_it_was_sent():
    sent = ["/office/opinions/{form} /office/opinions/3 token=a act=withdraw", "AnnulVote"]
    assert is_performed("office/decisions/opinions: withdraw", sent)
    assert is_performed("AnnulVote", sent)
    assert not is_performed("office/decisions/opinions: delete", sent)
    assert not is_performed("/office/opinions", sent)


def test_a_declaration_explains_only_its_own_case_and_must_be_needed():
    class Kept(Case):
        stays = (Stays("kept", "/office/news"), Stays("public", "portal:/news"))

    class Deleted(Case):
        pass

    office, portal = Place("VP01", "/office/news"), Place("citizen", "/news")
    first = {office: ["200", Kept.own_mark(), Deleted.own_mark()], portal: ["200", "leak"]}
    found = list(differences(first, {office: ["200"], portal: ["200"]}))
    assert judge([Kept, Deleted], found) == [
        "/office/news [VP01] + «Deleted»",
        "portal:/news [citizen] + leak",
        f"Kept needs no {Kept.stays[1]}",
    ]


@pytest.fixture(scope="module")
def installations(tmp_path_factory, bundled):
    return tmp_path_factory.mktemp("installations")


@pytest.mark.long
@pytest.mark.no_cover
@pytest.mark.timeout(280)
@pytest.mark.parametrize("group", GROUPS)
def test_twins_differ_only_as_declared(installations, group):
    command = [sys.executable, "-m", "tests.twins", group, "--folder", str(installations)]
    variables = os.environ | {"PYTHONHASHSEED": "0"}
    del variables["TEST_ERROR_LOG"]  # it keeps a log of its own
    done = subprocess.run(
        command, cwd=ROOT, env=variables, capture_output=True, text=True, timeout=1100
    )
    assert done.returncode == 0, done.stdout + done.stderr
