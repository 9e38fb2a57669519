"""A photo loses its camera's notes, and nobody outside the centre sees it uncovered."""

import io

import pytest
from PIL import ExifTags, Image

from hub.errors import UserError
from office.casework.feedback import dispatch, store
from office.casework.feedback.photos.metadata import clean_photo, strip_small_jpeg
from office.casework.feedback.photos.redaction import PAINT, boxes_in
from office.casework.feedback.photos.storage import store_photo
from office.casework.feedback.tables import photos

RED = (220, 20, 20)
PAGE, PHOTO = "/office/feedback/1/photos", "/office/feedback/photo/1"


def shot(size=(400, 300), **notes) -> bytes:
    Image.new("RGB", size, RED).save(made := io.BytesIO(), "JPEG", **notes)
    return made.getvalue()


def turned() -> bytes:
    exif = Image.Exif()
    exif[ExifTags.Base.Model], exif[ExifTags.Base.Orientation] = "Galaxy J2", 6
    exif.get_ifd(ExifTags.IFD.GPSInfo)[ExifTags.GPS.GPSAreaInformation] = b"Galaxy GPS"
    return shot(exif=exif)


def is_near(content: bytes, point: tuple[int, int], colour) -> bool:
    wanted = Image.new("RGB", (1, 1), colour).getpixel((0, 0))
    found = Image.open(io.BytesIO(content)).getpixel(point)
    return all(abs(one - other) < 12 for one, other in zip(found, wanted, strict=True))


@pytest.mark.parametrize(
    ("content", "size"),
    [
        (turned(), (300, 400)),
        (shot(comment="Galaxy") + b"Galaxy appended", (400, 300)),
        (shot(comment="Galaxy", progressive=True), (400, 300)),
        (shot(xmp=b"<x>Galaxy</x>"), (400, 300)),
        (shot((3200, 100), comment="Galaxy"), (1600, 50)),
    ],
    ids=["exif", "appended", "progressive", "xmp", "large"],
)
def test_only_the_picture_is_kept(content, size):
    kept = clean_photo(content)
    assert b"Galaxy" in content
    assert b"Galaxy" not in kept
    assert Image.open(io.BytesIO(kept)).size == size
    assert is_near(kept, (20, 20), RED)


@pytest.mark.parametrize("content", [b"", b"%PDF-1.4", b"\xff\xd8", shot()[:200], shot()[:-40]])
def test_what_is_no_whole_picture_is_refused(content):
    assert strip_small_jpeg(content) is None
    with pytest.raises(UserError, match="no_picture"):
        clean_photo(content)


@pytest.mark.parametrize("typed", ["[[0, 0, 2, 1]]", "[[1]]", "NaN", str([[0, 0, 1, 1]] * 41)])
def test_covers_that_cannot_be_read_pass_no_photo(typed):
    with pytest.raises(UserError, match="boxes_unread"):
        boxes_in(typed, [])


@pytest.mark.both_databases
def test_the_lead_gets_a_photo_only_once_it_is_covered_and_passed(street):
    house = street.house
    street.routed(photos=(store_photo(house.office, house.doors.settings, shot(), house.now),))
    clerk, lead = house.clerk, street.official()
    assert (clerk.open(PHOTO).status_code, lead.open(PHOTO).status_code) == (200, 404)
    clerk.open(PAGE)
    clerk.fill_in(PAGE, act="pass", boxes="[[0, 0, 0.2, 0.2]]", field=["11"])
    seen = lead.open(PHOTO).content
    assert [is_near(seen, it, PAINT) for it in ((30, 30), (350, 250), (200, 150))] == [1, 1, 0]
    assert is_near(clerk.open(PHOTO).content, (30, 30), RED)
    assert "Ảnh như người dân sẽ thấy" in clerk.open(PAGE).text
    clerk.open(f"{PAGE}?photo=1")
    clerk.fill_in(PAGE, act="hold")
    assert lead.open(PHOTO).status_code == 404
    assert [(len(boxes), it) for boxes, it in house.rows(photos, "boxes", "covered")] == [(2, None)]


def test_a_department_gets_no_photo_of_another_departments_case(street):
    case, clerk = street.reported(photos=(street.photo(),)), street.house.clerk
    with street.change() as tx:
        store.amend(tx, case, title="Ổ gà")
        dispatch.route(tx, case, street.roads)
    clerk.open(PAGE)
    clerk.fill_in(PAGE, act="pass", boxes="[]")
    assert clerk.open(f"{PHOTO}?public=1").status_code == 200
    assert street.official().open(PHOTO).status_code == 404
