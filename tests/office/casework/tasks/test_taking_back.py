"""What is taken back in a task is no longer announced, and a task shows its source as it is."""

from office.casework.petitions import store as petitions
from office.casework.tasks import extensions, operations
from office.casework.tasks.escalation import explanations
from office.casework.tasks.escalation.operations import load_escalation_in
from office.casework.tasks.passages import Origin
from office.kit.notices.tables import notice
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.tasks.workshop import DAY, ROADS_OFFICIAL


def unread(shop, person: str) -> list[str]:
    told = shop.house.rows(notice, "person", "key", "read_at")
    return [key.partition(".notice_")[2] for who, key, read in told if who == person and not read]


def test_a_withdrawn_task_asks_nothing_until_that_is_undone(shop):
    task, clerk = shop.give(helping=(shop.roads,)), shop.house.clerk
    with shop.change(SON) as tx:
        extensions.ask(tx, task, shop.today + 60 * DAY, "Chờ vốn.")
    shop.house.later(1)
    clerk.open(step := f"/office/tasks/{task}/decide/withdraw")
    clerk.follow(clerk.fill_in(step, remark="Giao nhầm."))
    people = SON, ROADS_OFFICIAL, CLERK
    assert [unread(shop, person) for person in people] == [["withdrawn"], [], []]
    clerk.fill_in(f"/office/tasks/{task}/undo")
    assert [unread(shop, person) for person in people] == [
        ["given", "undone"],
        ["helping"],
        ["extension_asked"],
    ]


def test_a_former_lead_and_a_former_helper_are_no_longer_asked(shop):
    task = shop.give(helping=(shop.roads,))
    with shop.change() as tx:
        operations.set_helpers(tx, task, ())
    assert (unread(shop, SON), unread(shop, ROADS_OFFICIAL)) == (["given"], [])
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
    assert (unread(shop, SON), unread(shop, ROADS_OFFICIAL)) == (["taken"], ["given"])


def test_an_undone_request_for_time_is_not_announced(shop):
    path, official = f"/office/work/{shop.give()}", shop.official()
    official.open(f"{path}/extension")
    asked = {"asked_due": f"{shop.today + 60 * DAY:%d/%m/%Y}", "reason": "Chờ vốn."}
    official.follow(official.fill_in(f"{path}/extension", **asked))
    assert unread(shop, CLERK) == ["extension_asked"]
    official.fill_in(f"{path}/undo")
    assert shop.notices(CLERK) == []


def test_a_withdrawn_request_for_an_explanation_is_not_announced(shop):
    task = shop.give(days=-1)
    with shop.change() as tx:
        explanations.ask(tx, load_escalation_in(tx, task), "Sao?", "task_explanation", shop.today)
        explanations.withdraw(tx, load_escalation_in(tx, task))
    assert unread(shop, SON) == ["given", "withdrawn"]


def test_a_task_shows_the_words_that_are_merged_into_its_petition(shop):
    main, other = (raised(shop.house.office, words) for words in ("Sửa cầu.", "Cầu gãy lan can."))
    task = shop.give(origin=Origin(source="petition", subject=f"petition:{main}", source_title=""))
    pages = (shop.house.clerk, f"/office/tasks/{task}"), (shop.official(), f"/office/work/{task}")
    for head in (main, None):
        with shop.change() as tx:
            petitions.amend(tx, other, merged_into=head)
        shown = ["Cầu gãy lan can." in reader.open(path).text for reader, path in pages]
        assert shown == [bool(head)] * 2
