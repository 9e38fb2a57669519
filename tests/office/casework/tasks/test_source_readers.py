"""A task shows its source's words only to those who may read the source, or must act on it."""

from functools import partial

import pytest

from office.casework.tasks.passages import Origin
from office.casework.tasks.requests import request_origin
from office.casework.tasks.store import PATH, WORK
from office.oversight.centre.links import LIST
from office.papers.incoming import book
from tests.hub.auth.hall import SON

pytestmark = [pytest.mark.slow, pytest.mark.both_databases]


def from_document(shop, assignee: str) -> Origin:
    paper = book.ReceivedPaper(arrived=shop.today, sender="Sở", title="Về kho")
    with shop.change() as tx:
        id = book.enter(tx, paper, "thuky")
        book.amend(tx, book.read_paper(tx.connection, id), assignee=assignee)
    return Origin(source="document", subject=f"document:{id}", source_title="Văn bản đến")


def test_a_committee_member_reads_only_the_tasks_whose_source_they_may_read(shop):
    (member,) = shop.house.committee(SON)
    give = partial(shop.give, lead=shop.roads)
    barred = [
        give("zzkin hỏi", origin=request_origin("question:9:0", "Chất vấn", "")),
        give("zzkin nhóm", origin=request_origin("topics:report:9:a", "Nhóm vấn đề", "")),
        give("zzkin đến", origin=from_document(shop, "")),
    ]
    own = request_origin("question:8:0", "Chất vấn", "")
    shown = [
        give("zzmo giao ban"),
        give("zzmo được giao", origin=from_document(shop, SON)),
        give("zzmo phải làm", origin=own, lead=shop.health),
    ]
    assert [member.open(f"{PATH}/{id}").status_code for id in barred] == [404] * 3
    assert [member.open(f"{PATH}/{id}").status_code for id in shown] == [200] * 3
    lists = (PATH, f"{PATH}/remind?tasks=1-2-3-4")
    for path in (*lists, "/office/search?q=Sở Xây dựng"):
        page = member.open(path).text
        assert ("zzkin" in page, "zzmo" in page) == (False, True), path
    assert shop.house.clerk.open(PATH).text.count("zzkin") >= 3
    assert "zzmo phải làm" in member.open(f"{WORK}/{shown[2]}").text
    assert "zzkin hỏi" in shop.house.clerk.open(f"{LIST}?work=tasks&klass=received").text
