"""Merging, splitting and repeats, from the pages and back again."""

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.jobs import sweep
from office.casework.petitions.rules import State
from office.casework.petitions.tables import petitions
from office.kit.changes import change
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.casework.petitions.likeness.said import raised, row

PILE = "/office/petitions/duplicates"
FIRST = f"{PILE}?skip=0"
DYKE = "Kè sông Trầm đoạn thôn 3 dừng thi công <b>đã lâu</b>."
AGAIN = "de nghi lam tiep ke song tram"


def counted(office):
    with office.connect() as connection:
        return sorted(connection.scalars(select(petitions.c.id).where(store.COUNTED)))


def test_a_pair_is_merged_undone_and_parted_again_later(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    first = raised(office, DYKE, state=State.SENT, body="Sở Xây dựng")
    second = raised(office, AGAIN, state=State.CLASSIFIED, body="Sở Tài chính")
    sweep(office)
    clerk.open("/office")
    assert "1 cặp kiến nghị gần giống nhau" in clerk.text()
    clerk.open(PILE)
    assert "<mark>Kè sông Trầm</mark>" in clerk.page
    assert "&lt;b&gt;" in clerk.page
    assert "khác cơ quan" in clerk.text()
    page = clerk.page
    clerk.fill_in(FIRST, act="merged")
    clerk.page = page
    clerk.follow(clerk.fill_in(FIRST, act="merged"))
    assert counted(office) == [first]
    assert "Không còn cặp nào" in clerk.text()
    clerk.follow(clerk.fill_in(f"{FIRST}&undo"))
    assert counted(office) == [first, second]
    stale = clerk.page
    clerk.fill_in(FIRST, act="merged")
    clerk.page = stale
    assert clerk.fill_in(FIRST, act="apart").status_code == 400
    unmerge_on_the_pairs_page(backoffice, first, second)


def unmerge_on_the_pairs_page(backoffice, first, second):
    office, clerk = backoffice.office, backoffice.clerk
    pair = f"/office/petitions/{first}/compare/{second}"
    member = backoffice.committee(SON)[0]
    member.open(pair)
    assert "KN-0002 đã gộp vào KN-0001" in member.text()
    assert "Bỏ gộp" not in member.text()
    clerk.open(pair)
    clerk.follow(clerk.fill_in(pair, act="unmerged"))
    assert (row(office, second).state, row(office, second).text) == (State.CLASSIFIED, AGAIN)
    clerk.open(PILE)
    assert "Không còn cặp nào" in clerk.text()


def test_a_matter_of_an_earlier_session_is_a_repeat_and_counts_twice(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    first = raised(office, DYKE, state=State.EVALUATED, result="resolved", round="Đợt 2")
    second = raised(office, AGAIN, "")
    sweep(office)
    clerk.open(PILE)
    assert 'value="merged"' not in clerk.page
    clerk.fill_in(FIRST, act="merged")
    assert "Không gộp được" in clerk.refusal()
    clerk.fill_in(FIRST, act="repeat")
    assert (row(office, second).repeat_of, counted(office)) == (first, [first, second])
    pair = f"/office/petitions/{second}/compare/{first}"
    clerk.open(pair)
    clerk.fill_in(pair, act="related")
    with office.connect() as connection:
        family = lineage.family(connection, first)
    assert (family.repeats, [it.id for it in family.related]) == ([], [second])


@pytest.mark.slow
def test_a_split_is_counted_by_its_parts_and_rejoined_until_one_is_sent(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    whole = raised(office, "Điện quá yếu. Đề nghị hỗ trợ giống lúa.")
    path = f"/office/petitions/{whole}/split"
    clerk.open(path)
    clerk.fill_in(path, part=["Điện quá yếu.", " "])
    assert "Cần từ 2" in clerk.refusal()
    clerk.fill_in(path, part=["Một", "Hai"], more="yes")
    assert "Phần 3" in clerk.text()
    for back in (f"{path}?undo", path):
        clerk.open(path)
        clerk.follow(clerk.fill_in(path, part=["Điện quá yếu.", "Thiếu giống lúa.", ""]))
        parts = [row(office, one) for one in counted(office)]
        assert [(it.parent, it.place) for it in parts] == [(whole, "xã Ưu Lộc")] * 2
        clerk.follow(clerk.fill_in(back))
        assert counted(office) == [whole]
    clerk.follow(clerk.fill_in(path, part=["Một", "Hai"]))
    with change(office, THE_HUB, 0) as tx:
        store.amend(tx, counted(office)[0], state=State.SENT)
    clerk.fill_in(path)
    assert "Không nhập lại được" in clerk.refusal()


def test_merged_petitions_follow_their_own_head_out_again(office_db):
    a, b, c_, d = (raised(office_db, DYKE) for _ in range(4))
    with change(office_db, THE_HUB, 0) as tx:
        lineage.merge(tx, a, b)
        assert lineage.merge_or_repeat(tx, b, c_) == "merged"
        lineage.merge(tx, d, a)
        assert [it.id for it in lineage.family(tx.connection, c_).merged] == [a, b, d]
        for act, reason in (
            (lambda: lineage.merge(tx, c_, a), "itself"),
            (lambda: lineage.split(tx, c_, ["Một", "Hai"]), "split_merged"),
            (lambda: lineage.split(tx, a, ["Một", "Hai"]), "cannot_split"),
            (lambda: lineage.unmerge(tx, c_), "moved_on"),
        ):
            with pytest.raises(UserError, match=reason):
                act()
        lineage.unmerge(tx, b)
    assert [row(office_db, one).merged_into for one in (a, b, d)] == [b, None, c_]


def test_repeats_form_a_chain_and_never_a_circle(office_db):
    a, b, c_ = (raised(office_db, DYKE, round=name) for name in "123")
    with change(office_db, THE_HUB, 0) as tx:
        assert lineage.merge_or_repeat(tx, c_, a) == "repeat"
        lineage.repeat(tx, b, a)
        lineage.repeat(tx, c_, b)
        assert [it.id for it in lineage.family(tx.connection, c_).earlier] == [a, b]
        with pytest.raises(UserError, match="circle"):
            lineage.repeat(tx, a, c_)
