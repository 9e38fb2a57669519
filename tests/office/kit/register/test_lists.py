"""Order, filters, views, pages, acts on many rows, and what each person sees of them."""

from datetime import date

import pytest

from hub.auth.service import Door
from office.kit.hooks import DEMO_DATA
from office.kit.jobs.tables import jobs
from office.kit.registry import implementations_of
from office.sessions.guests.slice import SLICE
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN, HA, SON
from tests.hub.web.guests import forms_of
from tests.office.kit.register.stock import (
    ACTS,
    LIST,
    NEW,
    job_link,
    listed,
    numbered,
    on_sqlite,
    stock,
    undo,
)


@pytest.mark.both_databases
def test_order_search_and_filters_are_vietnamese_on_both_databases(backoffice):
    names = ["Vũ An", "Lê Anh", "Bùi Ánh", "Lê Ân", "Y Bhăm Niê", "Lê Duy", "Đỗ Đạt", "Lê Đạt"]
    rows = [
        {"name": it, "body": f"Tổ {12 - at}", "day": date(2026, 12, at + 1)}
        for at, it in enumerate(names)
    ]
    stock(backoffice, {"name": "Hà Yến", "phone": "0912345678"}, *reversed(rows))
    for query, wanted in {
        "": [*names, "Hà Yến"],
        "sort=body": [*names[::-1], "Hà Yến"],
        "sort=-day": [*names[::-1], "Hà Yến"],
        "q=dat+LE": ["Lê Đạt"],
        "q=345.678": ["Hà Yến"],
        "body.0=Tổ+12&body.7=Tổ+11": names[:2],
        "day.0=2/12/2026&day.1=3-12-26": names[1:3],
        "q=yen%00%25&sort=words&page=99999999999999999999&size=x&done=%00&refused=x": ["Hà Yến"],
        "q=an&reply=no": [],
    }.items():
        assert listed(backoffice.clerk, query) == wanted, query
    assert "Không có kết quả cho 2 điều kiện" in backoffice.clerk.text()


@pytest.mark.slow
@pytest.mark.no_cover
def test_none_one_a_hundred_and_five_thousand_rows(backoffice):
    clerk, names = backoffice.clerk, numbered(5000)
    assert "Chưa có khách mời nào" in clerk.open(LIST).text
    stock(backoffice, names[0])
    assert listed(clerk) == names[:1]
    assert "pager" not in clerk.page
    stock(backoffice, *names[1:100])
    assert listed(clerk, "page=3") == names[50:100]
    stock(backoffice, *names[100:])
    assert listed(clerk, "size=200&page=25") == names[4800:]
    assert "4.801–5.000 trong 5.000" in clerk.text()
    clerk.follow(clerk.fill_in(ACTS, act="guests.confirm", row=[str(it + 1) for it in range(200)]))


@pytest.mark.slow
def test_a_view_is_one_s_own_or_the_office_s(backoffice):
    stock(backoffice, "An", "Bình")
    clerk, colleague = backoffice.clerk, backoffice.signed_in(ADMIN, Door.DESK)
    for words, saved in (("an", {"name": "Riêng"}), ("binh", {"name": "Chung", "shared": "on"})):
        listed(clerk, f"q={words}")
        clerk.send(LIST, **saved)
        clerk.follow(clerk.send(LIST, **saved))
    assert "Sẽ dự 0 Riêng 1 Chung 1" in clerk.text()
    assert "Bỏ cách xem này" in clerk.text()
    (member,) = backoffice.committee(SON)
    member.open(NEW)
    member.fill_in(NEW, name="Cúc")
    assert "Chung" not in member.open(LIST).text
    listed(colleague, "q=binh")
    assert "Sẽ dự 0 Chung 1" in colleague.text()
    colleague.send(LIST, drop="1")
    clerk.follow(clerk.send(LIST))
    assert "Sẽ dự 0 Riêng 1" in clerk.text()
    assert "Chung" not in clerk.text()
    assert "Lưu cách xem này" in clerk.text()


@pytest.mark.slow
def test_an_act_on_all_pages_is_a_job_that_may_run_twice_and_is_undone(backoffice):
    stock(backoffice, *numbered(101), "An")
    clerk = backoffice.clerk
    listed(clerk, "q=khach")
    for _ in range(2):
        clerk.fill_in(ACTS, act="guests.confirm", all="101")
    clerk.open(job_link(backoffice, clerk))
    assert "Đã cập nhật 101 khách mời" in clerk.text()
    assert backoffice.rows(guests, "reply") == [("yes",)] * 101 + [("open",)]
    undo(clerk)
    assert backoffice.work() == 1
    with backoffice.office.begin() as connection:  # as if its worker had died at the very end
        connection.execute(jobs.update().filter_by(id=1).values(state="waiting", due_at=0))
    assert backoffice.work() == 1
    assert backoffice.rows(guests, "reply") == [("open",)] * 102


@pytest.mark.slow
def test_deleting_asks_again_if_the_rows_have_changed_and_can_be_undone(backoffice):
    stock(backoffice, "An")
    clerk = backoffice.clerk
    clerk.open(LIST)
    assert "Xóa 1 khách mời?" in clerk.fill_in(ACTS, act="delete", all="1").text
    stock(backoffice, "Bình")
    assert "Xóa 2 khách mời?" in clerk.fill_in(ACTS).text
    clerk.follow(clerk.fill_in(ACTS))
    assert backoffice.rows(guests, "id") == []
    undo(clerk)
    assert listed(clerk) == ["An", "Bình"]


@on_sqlite
@pytest.mark.slow
def test_rows_of_others_are_left_alone_and_unseen_ones_are_not_told_of(backoffice):
    stock(backoffice, {"name": "Kín", "body": "Sở Kín"})
    son, ha = backoffice.committee(SON, HA)
    for member, name in ((ha, "Của Hà"), (son, "Của Sơn")):
        member.open(NEW)
        member.follow(member.fill_in(NEW, name=name))
    son.send(f"{ACTS}?undo", undo=forms_of(ha.page)[f"{ACTS}?undo"]["undo"])
    son.open(LIST)
    son.follow(son.fill_in(ACTS, act="guests.confirm", row=["1", "2", "3"]))
    assert backoffice.rows(guests, "reply") == [("open",), ("open",), ("yes",)]
    assert son.refusal() == "Không có quyền sửa nên giữ nguyên: Của Hà"
    assert 'aria-label="Của Hà" checked' in son.page
    assert "Kín" not in son.open(f"{LIST}?refused=1").text
    sent = forms_of(son.page)[ACTS] | {"name": "Khác"}
    answers = [son.open(f"{LIST}/{it}") for it in ("1", "2/edit", "9" * 20)]
    answers.append(son.browser.post(f"{LIST}/2/edit", data=sent))
    assert all(it.is_client_error and 'name="name"' not in it.text for it in answers)


@on_sqlite
def test_the_example_has_demo_rows(backoffice):
    (add_demo_rows,) = implementations_of(DEMO_DATA, [SLICE])
    add_demo_rows(backoffice.site)
    assert listed(backoffice.clerk, "reply=no") == ["Phạm Tiến Dũng"]
