"""No address with a version in it tells a forbidden one from a guess."""

import re

import pytest

from hub.auth.service import Door
from office.kit.registry import pages
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import TEXT, Papers

GUESS = 999


@pytest.mark.long
@pytest.mark.parametrize("door", [Door.SEAT, Door.DESK])
def test_another_groups_a_withdrawn_and_a_draft_version_are_answered_like_a_guess(
    office: Secretariat, papers: Papers, door: Door
) -> None:
    theirs, draft = papers.revise(papers.add(to=["A2"]), TEXT[:2]), papers.add(issued=False)
    papers.withdraw(withdrawn := papers.revise(own := papers.add(), TEXT[:2]))
    browser = office.opens().visitor("A5", door).browser
    paths = [page.path for page in pages() if page.get and "{version}" in page.path]

    def statuses(version: int) -> dict[str, int]:
        filled = (re.sub(r"{\w+}", "1", one.replace("{version}", str(version))) for one in paths)
        answers = (browser.get(one, params={"door": door}).status_code for one in filled)
        return dict(zip(paths, answers, strict=True))

    guessed = statuses(GUESS)
    assert min(guessed.values()) > 300
    assert [statuses(one) for one in (theirs, withdrawn, draft)] == [guessed] * 3
    assert 200 in statuses(own).values()
