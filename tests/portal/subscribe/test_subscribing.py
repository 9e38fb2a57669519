"""Asking, confirming and stopping, and what the form cannot be used for."""

import pytest
from sqlalchemy import select

from db.tables import office
from hub.errors import UserError
from office.public.subscriptions import rules
from office.public.subscriptions.tables import digests, subscribers, subscriptions
from portal.kit.requests import PortalRequest
from tests.office.casework.petitions.likeness.said import raised
from tests.office.kit.notices.helpers import ADDRESS
from tests.portal.outcomes import read
from tests.portal.sending import send_form
from tests.portal.subscribe.conftest import NOTICES, own_link

OFFICE = "/office/subscriptions"


def stored(readers) -> list[int]:
    return [len(readers.house.rows(table, "id")) for table in (subscribers, subscriptions, digests)]


@pytest.mark.both_databases
def test_a_citizen_confirms_gets_one_digest_a_day_and_stops_with_one_click(readers):
    citizen = readers.citizen
    readers.announce("Tin cũ")
    assert citizen.follow(readers.ask(address=" Lam@Example.test ")) == "/subscribe/sent?by=mail"
    link = own_link(*readers.work())
    assert "Xác nhận đăng ký" in read(citizen, f"{link}?confirm=yes&stop=all")  # a scanner
    readers.announce("Tin khi chưa xác nhận", "other")
    assert readers.work(days=1) == []
    readers.confirm(link)

    readers.announce("Lịch tiếp <b>dân")
    readers.announce("Họp ban", "standing")
    readers.announce("Cắt nước")
    [digest] = readers.work(days=1)
    assert [it in digest for it in ("tiếp <b>dân", "Cắt nước", "Họp ban", "Tin cũ")] == [1, 1, 0, 0]
    assert f"{readers.public.origin}/news/tin-3" in digest
    readers.announce("Tin buổi chiều")
    assert readers.work(minutes=8 * 60) == readers.work(minutes=14 * 60) == []  # 16:00 and 06:00
    [digest] = readers.work(minutes=60)
    assert ["buổi chiều" in digest, "Cắt nước" in digest] == [True, False]
    assert readers.work(days=1) == []

    mail = readers.smtp.mails[-1]
    assert (mail["To"], mail["List-Unsubscribe"]) == (ADDRESS, f"<{readers.public.origin}{link}>")
    name, _, value = mail["List-Unsubscribe-Post"].partition("=")
    for _ in range(2):
        assert citizen.browser.post(link, files={name: (None, value)}).status_code == 200
    assert stored(readers) == [0, 0, 0]
    assert "không còn hiệu lực" in read(citizen, link, 404)


def test_without_a_channel_the_page_points_to_the_feeds(public):
    citizen = public.guest()
    assert "chưa gửi tin qua email hoặc Zalo" in read(citizen, "/subscribe")
    assert ['name="address"' in citizen.page, "/data#feeds" in citizen.page] == [False, True]
    assert citizen.browser.post(NOTICES, data={"address": ADDRESS}).status_code == 400
    assert public.street.house.rows(subscribers, "id") == []
    assert "chưa thể đăng ký" in read(public.street.house.clerk, OFFICE)


@pytest.mark.slow
def test_mistakes_are_named_and_nothing_typed_is_lost(readers):
    citizen = readers.citizen
    for fields, said in (
        ({"address": "0912345678", "words": "nước sạch"}, "nhập địa chỉ email"),
        ({"words": "a"}, "từ 3 đến 60"),
        ({"words": ""}, "ít nhất một"),
        ({"commune": "999", "words": "cầu"}, "chưa được công khai"),
    ):
        assert readers.ask("/subscribe", **fields).status_code == 400
        assert said in citizen.refusal()
        assert all(
            f'value="{fields.get(it, ADDRESS)}"' in citizen.page for it in ("address", "words")
        )
    raised(readers.house.office, "Chưa công khai zzrieng", state="sent")
    for query in ("petition&key=KN-0001", "draft&key=1", "delegate&key=x", "x&key=%00y"):
        assert "zzrieng" not in read(citizen, f"/subscribe?kind={query}", 400)
    assert stored(readers) == [0, 0, 0]


@pytest.mark.slow
def test_a_stranger_gets_three_messages_a_week_and_none_of_the_senders_words(readers):
    mails = []
    for number in range(6):
        for address in (f"l.am+{number}@example.test", ADDRESS):
            assert readers.ask("/subscribe", address, words=f"mua vàng {number}").status_code == 303
        mails += readers.work(minutes=31)
    assert len(mails) == rules.MAX_INVITATIONS
    assert "mua vàng" not in "".join(mails)
    readers.work(days=rules.UNCONFIRMED_DAYS - 1)
    assert stored(readers) == [7, 12, 0]
    readers.work(days=2)
    assert stored(readers) == [0, 0, 0]
    readers.follow()


@pytest.mark.slow
def test_following_leaves_a_part_of_the_shared_limits_and_a_double_click_counts_once(readers):
    readers.public.rebuilt()
    citizen = readers.citizen
    form = {"key": "k" * 32, "address": ADDRESS}
    assert {citizen.browser.post(NOTICES, data=form).status_code for _ in range(6)} == {303}
    assert len(readers.work()) == 1
    statuses = [readers.ask(address=f"{name}@example.test").status_code for name in "abcd"]
    assert statuses == [303, 303, 303, 429]
    assert 'value="d@example.test"' in citizen.page
    limit = readers.public.portal.intake.limit
    request = PortalRequest(
        portal=readers.public.portal,
        now=readers.house.now,
        language="vi",
        large=False,
        url="/",
        path={},
        query={},
        address="127.0.0.1",
    )
    limit(request)
    with pytest.raises(UserError, match="too_many"):
        limit(request)


@pytest.mark.slow
def test_only_the_own_link_shows_and_changes_subscriptions(readers):
    citizen = readers.citizen
    link = readers.follow("/subscribe", topic="notices", words="nước sạch")
    other = readers.follow(address="khac@example.test")
    known, unknown = (readers.ask(address=it) for it in (ADDRESS, "moi@example.test"))
    assert (known.headers["location"], known.text) == (unknown.headers["location"], unknown.text)
    readers.confirm(link)  # the same subject again
    assert citizen.page.count('name="stop"') == 3
    for forged in (other.replace("/2-", "/1-"), link[:-1], "/subscribe/1-é", "/subscribe/1"):
        assert citizen.open(forged).status_code == 404
        assert "Đã ngừng nhận tin" not in citizen.browser.post(forged, data={"stop": "all"}).text
    citizen.browser.post(other, data={"stop": "1"})
    assert stored(readers) == [3, 4, 0]
    citizen.browser.post(link, data={"stop": "1"})
    assert ["nước sạch" in (page := read(citizen, link)), "Chuyên mục" in page] == [True, False]
    with readers.house.office.connect() as connection:
        everything = repr([connection.execute(select(it)).all() for it in office.tables.values()])
    assert [it for it in (ADDRESS, "khac@", "nước sạch", link[-32:]) if it in everything] == []
    assert "Đã ngừng nhận tin" in citizen.browser.post(link, data={"stop": "2"}).text
    assert stored(readers) == [2, 2, 0]


@pytest.mark.long
def test_a_confirmation_takes_only_what_is_ticked_and_what_fits(readers, monkeypatch):
    monkeypatch.setattr(rules, "MAX_SUBSCRIPTIONS", 1)
    readers.ask("/subscribe", topic="notices", words="nước sạch")
    citizen, link = readers.citizen, own_link(*readers.work())
    citizen.open(link)
    for chosen, said in ((["1", "2"], "tối đa 1"), ([], "ít nhất một")):
        assert send_form(citizen, link, confirm="yes", chosen=chosen).status_code == 400
        assert said in citizen.refusal()
    readers.ask("/subscribe", topic="Y tế")  # in another tab
    citizen.open(link)
    assert send_form(citizen, link, confirm="yes", chosen="9").status_code == 400
    for _ in range(2):
        answer = citizen.browser.post(
            link, data={"confirm": "", "chosen": "2", "shown": ["1", "2"]}
        )
        assert answer.status_code == 303
    assert readers.house.rows(subscriptions, "kind", "since") == [("words", 0), ("field", None)]


@pytest.mark.slow
def test_the_clerk_sees_counts_sends_now_and_erases_an_address(readers):
    readers.follow()
    readers.announce("Cắt nước")
    clerk = readers.clerk()
    for title, expected in (("Cắt điện", 1), ("Cấm đường", 0)):
        readers.announce(title)
        clerk.open(OFFICE)
        clerk.follow(clerk.fill_in(f"{OFFICE}/send"))
        assert len(readers.work()) == expected
    clerk.open(OFFICE)
    assert all(f'id="mail-{name}">1<' in clerk.page for name in ("confirmed", "sent"))
    assert ADDRESS not in clerk.page
    for typed, said in (("lam", "Hãy nhập"), ("lan@example.test", "không có trong danh sách")):
        assert clerk.fill_in(OFFICE, address=typed).status_code == 400
        assert said in clerk.refusal()
    clerk.follow(clerk.fill_in(OFFICE, address=ADDRESS.upper()))
    assert stored(readers) == [0, 0, 0]


@pytest.mark.slow
def test_an_address_is_called_erased_once_and_gets_no_waiting_news(readers):
    readers.follow()
    readers.announce("Cắt nước")
    clerk, erased = readers.clerk(), "Đã xóa địa chỉ"
    assert erased not in read(clerk, OFFICE)
    clerk.fill_in(f"{OFFICE}/send")
    clerk.follow(clerk.fill_in(OFFICE, address=ADDRESS))
    assert erased in clerk.text()
    assert (len(readers.work()), stored(readers)) == (0, [0, 0, 0])
    assert clerk.fill_in(OFFICE, address=ADDRESS).status_code == 400
    assert erased not in clerk.text()
