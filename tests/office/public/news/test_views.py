"""From a draft through approval to the portal, and off it again."""

import io

import pytest
from lxml.html import fromstring
from PIL import Image

from db.engine import write as transaction
from hub.auth.service import DAY, Door
from hub.clock import localtime
from office.kit.changes import change
from office.kit.council import store
from office.kit.files.content import save_file
from office.public.news.photos import forget_unused
from office.public.news.tables import drafts, photos
from tests.hub.auth.hall import HA, THE_HUB
from tests.office.public.news.editing import (
    WORD,
    colleague,
    edit,
    figure,
    press,
    publish,
    upload,
    value,
    write,
)

PATH = "/news/ky-hop-thu-ba-1"


@pytest.mark.both_databases
def test_only_what_a_colleague_approved_is_public(backoffice, public):
    clerk, lan, citizen = backoffice.clerk, colleague(backoffice), public.guest()
    path = write(clerk, body=WORD)
    press(clerk, path, "submit")
    assert citizen.open(PATH).status_code == 404
    assert "Duyệt 1 bài" in lan.open("/office").text
    assert press(lan, path, "approve").status_code == 303
    assert "<strong>thông qua</strong>" in citizen.open(PATH).text
    assert "zz" not in citizen.text()
    assert "hacked" not in citizen.page

    edit(clerk, path, title="Kỳ họp thứ tư", body="<p>Bản sửa.</p>")
    press(clerk, path, "submit")
    assert "Bản sửa" not in citizen.open(PATH).text
    press(lan, path, "approve")
    assert citizen.open(PATH).headers["location"] == "/news/ky-hop-thu-tu-1"
    assert "Bản sửa" in citizen.open("/news/ky-hop-thu-tu-1").text

    press(clerk, path, "withdraw")
    assert citizen.open("/news/ky-hop-thu-tu-1").status_code == 404
    assert "Kỳ họp thứ" not in citizen.open("/news").text


@pytest.mark.slow
def test_nobody_approves_their_own_or_an_unseen_text(backoffice):
    clerk, lan = backoffice.clerk, colleague(backoffice)
    path = write(clerk)
    form = {name: value(clerk, name) for name in ("token", "seen")}
    assert "không chờ duyệt" in clerk.browser.post(f"{path}/approve", data=form).text
    press(clerk, path, "submit")
    assert "cần người khác duyệt" in clerk.browser.post(f"{path}/approve", data=form).text
    lan.open(path)
    edit(clerk, path, body="<p>Khác.</p>")
    press(clerk, path, "submit")
    lan.fill_in(f"{path}/approve", seen=value(lan, "seen"))
    assert "vừa sửa bài" in lan.refusal()
    lan.fill_in(f"{path}/return", remark="Thêm ảnh")
    assert "Sửa 1 bài bị trả lại" in clerk.open("/office").text
    assert "Thêm ảnh" in clerk.open(path).text
    press(clerk, path, "submit")
    assert press(backoffice.signed_in(HA, Door.DESK), path, "approve").status_code == 303
    assert backoffice.rows(drafts, "state") == [("approved",)]


@pytest.mark.slow
def test_the_proposed_hour_is_kept_and_needs_no_job(backoffice, public):
    clerk, lan, citizen = backoffice.clerk, colleague(backoffice), public.guest()
    path, later = write(clerk), localtime(backoffice.now + DAY)
    press(clerk, path, "submit", day=f"{later:%d/%m/%Y}", hour=f"{later:%H:%M}")
    press(lan, path, "approve")
    assert citizen.open(PATH).status_code == 404
    backoffice.now += DAY
    assert citizen.open(PATH).status_code == 200


@pytest.mark.slow
def test_personal_data_needs_a_confirmation(backoffice):
    clerk = backoffice.clerk
    path = write(clerk, body='<p>Xin <a href="tel:0912345678">gọi lại</a>.</p>')
    press(clerk, path, "approve")
    assert "thông tin cá nhân" in clerk.refusal()
    assert press(clerk, path, "approve", confirmed=value(clerk, "confirmed")).status_code == 303


@pytest.mark.slow
def test_a_conflict_keeps_both_texts_and_a_double_click_makes_one_article(backoffice):
    clerk, lan = backoffice.clerk, colleague(backoffice)
    clerk.open(new := "/office/news/new?kind=news")
    for _ in range(2):
        path = clerk.fill_in(new, title="Tin", body="<p>Dài.</p>" * 8000).headers["location"]
    clerk.open(f"{path}/edit")
    edit(lan, path, body="<p>Của Lan.</p>")
    assert clerk.fill_in(f"{path}/edit", body="<p>Của Thu.</p>").status_code == 400
    assert "Của Lan" in clerk.page
    clerk.fill_in(f"{path}/edit")
    assert backoffice.rows(drafts, "body") == [("<p>Của Thu.</p>",)]


@pytest.mark.slow
def test_a_photo_is_redrawn_and_public_only_with_its_article(backoffice, public):
    clerk, citizen = backoffice.clerk, public.guest()
    assert "Không đọc được ảnh" in upload(clerk, b"<svg onload=x>").json()["message"]
    other = save_file(
        backoffice.office, backoffice.doors.settings, io.BytesIO(b"x"), backoffice.now
    )
    stolen = f'<figure><img src="/office/news/photos/{other}.jpg"></figure>'
    path = publish(clerk, body=figure(clerk) + stolen)
    assert clerk.open(f"/office/news/photos/{other}.jpg").status_code == 404
    assert citizen.open(f"/news/1/photos/{other}.jpg").status_code == 404
    (source,) = fromstring(citizen.open(PATH).text).xpath("//article//img/@src")
    jpeg = citizen.browser.get(source).content
    assert b"zzcamera" not in jpeg
    assert Image.open(io.BytesIO(jpeg)).size == (1280, 800)

    edit(clerk, path, body=figure(clerk, "red"))
    with transaction(backoffice.office) as connection:
        forget_unused(connection, backoffice.now)
    ((kept,),) = backoffice.rows(photos, "file")
    assert citizen.open(f"/news/1/photos/{kept}.jpg").status_code == 404
    assert citizen.browser.get(source).content == jpeg
    press(clerk, path, "approve")
    assert citizen.open(source).status_code == 404


@pytest.mark.slow
def test_a_ready_page_needs_a_street_address(backoffice, public):
    clerk, citizen = backoffice.clerk, public.guest()
    clerk.open("/office/news?kind=pages")
    path = clerk.follow(clerk.fill_in("/office/news/ready", name="reception")).removesuffix("/edit")
    press(clerk, path, "approve")
    assert "thiếu địa chỉ" in clerk.refusal()
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        store.save(tx, address="Trụ sở xã, 12 Bến Sông")
    clerk.follow(press(clerk, path, "refill"))
    press(clerk, path, "approve", confirmed=value(clerk, "confirmed"))
    assert (
        "12 Bến Sông"
        in fromstring(citizen.open("/pages/reception").text).find(".//article").text_content()
    )
    assert "Chưa có ngày tiếp công dân" in citizen.page
    press(clerk, path, "withdraw")
    clerk.follow(press(clerk, path, "delete"))
    assert clerk.follow(clerk.fill_in("/office/news/ready", name="reception")) != f"{path}/edit"


def test_pasting_names_what_must_be_retyped(backoffice):
    clerk = backoffice.clerk
    clerk.open("/office/news/new")

    def message(font):
        html = f"<p>Mức thu <span style='font-family:{font}'>£</span> 3</p>"
        form = {"token": value(clerk, "token"), "html": html}
        return clerk.browser.post("/office/news/paste", data=form).json()["message"]

    assert message("Symbol") == ""
    assert message("Webdings").endswith("xin gõ lại: Mức thu [Ký hiệu: xem trong tệp gốc]")
