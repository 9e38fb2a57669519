"""One list of all that a body owes."""

import re

import pytest

from hub.auth.posts import Post, PostRole
from office.casework.feedback import dispatch, store
from office.casework.tasks.doing.lists import views_of
from office.kit.rights import Actor
from tests.office.casework.tasks.workshop import DAY

ALL = "/office/assignments"


def listed(visitor, path: str) -> list[str]:
    return re.findall(r'class="two-lines" href="/office/(.*?)"', visitor.open(path).text)


def test_list_filters_counts_and_today_agree(council):
    council.task(9)
    council.task(-2)
    council.petition(3)
    council.petition(1, state="evaluated", result="planned", result_due=council.today + 7 * DAY)
    council.feedback(5)
    council.do(store.amend, council.feedback(8), urgent=True)
    council.do(dispatch.ask, council.feedback(1), "Ở đâu?")
    council.petition(1, state="answered")
    for assign in (council.task, council.petition, council.feedback):
        assign(1, council.roads)
    official = council.official()

    owed = ["cases/2", "work/2", "answers/1", "cases/1", "answers/2", "work/1"]
    assert listed(official, ALL) == owed
    assert "6 việc cần làm" in official.text()
    counted = re.search(rf'href="{ALL}"[^>]*data-counted="(.*?)"', official.page)[1]
    counts = official.open("/office/counts").json()
    assert sum(counts[path] for path in counted.split()) == 6
    for kind in ("answers", "work", "cases"):
        assert listed(official, f"/office/{kind}") == [path for path in owed if kind in path]
        menu, _, page = official.page.partition("<main")
        assert f'href="/office/{kind}" class="entry tab" aria-current' in menu
        assert f'href="/office/{kind}" aria-current' in page
        assert page.count('<nav class="views') == 1
        phone_tabs = official.page.partition('class="tabs-foot"')[2]
        assert re.search(rf'href="{ALL}"\s+aria-current', phone_tabs)
        assert counts[f"/office/{kind}"] == 2
    today = re.findall(r'"/office/((?:answers|work|cases)/\d+)"', official.open("/office").text)
    assert set(today) == set(owed)


@pytest.mark.slow
def test_pages_run_across_kinds(council):
    official = council.official()
    assert "Không còn việc nào cần làm" in official.open(ALL).text
    for days in range(25):
        council.task(days)
    council.feedback(3)
    council.petition(30)
    assert len(listed(official, f"{ALL}?page=x")) == 25
    for page in (1, 99):
        assert listed(official, f"{ALL}?page={page}") == ["work/25", "answers/1"]


@pytest.mark.slow
def test_feedback_is_listed_by_its_present_deadline(council):
    council.task(-10)
    council.do(store.amend, case := council.feedback(-5), first_due=council.today - 11 * DAY)
    assert listed(council.official(), ALL) == ["work/1", "cases/1"]
    council.do(store.amend, case, due=council.today - 11 * DAY)
    assert listed(council.official(), ALL) == ["cases/1", "work/1"]


def test_the_views_of_tasks_are_built_again_only_when_posts_change():
    def views(unit: int):
        post = Post(PostRole.OFFICE_MEMBER, unit, "lam", "", "")
        return views_of(Actor("lam", frozenset(), (post,)))

    assert views(1) is views(1)
    assert not views(1)["owed"].compare(views(2)["owed"])
