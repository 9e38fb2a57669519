"""A supervision with a small delegation, a visit of it, and photos as a camera makes them."""

import io
from datetime import date

from PIL import ExifTags, Image
from sqlalchemy import Engine

from office.kit.changes import change
from office.kit.derived_columns import empty_text_values
from office.oversight.supervision.tables import members, supervisions
from tests.hub.auth.hall import CLERK, THE_HUB
from tests.office.secretariat import Visitor

NEW, ONE, OWN = "/office/supervision/1/visits/new", "/office/supervision/visits/1", "/my/visits/1"
ACT = f"{ONE}/act"


def add_supervision(office: Engine, **people: str) -> None:
    with change(office, THE_HUB, 0) as tx:
        row = empty_text_values(supervisions) | {
            "title": "Đất công",
            "kind": "council",
            "owner": CLERK,
        }
        days = {"first_day": date(2026, 1, 1), "last_day": date(2099, 1, 1)}
        made = tx.insert(supervisions, **row, **days)
        for person, name in (*people.items(), ("", "Khách Mời")):
            own = empty_text_values(members) | {"person": person, "name": name, "rank": "member"}
            tx.insert(members, supervision=made, **own)


def plan(clerk: Visitor, going: list[str], path: str = NEW, **typed: str):
    clerk.open(path)
    usual = {
        "place": "Sở Tài chính",
        "day": "hôm nay",
        "departure": "7",
        "sites": "- Kho <b>\nTrạm cũ",
    }
    return clerk.fill_in(path, going=going, **usual | typed)


def camera_photo(width: int = 400, height: int = 200) -> bytes:
    """It lies on its side and knows where it was taken. Upright, its red half is on top."""
    picture, noted = Image.new("RGB", (width, height), "blue"), Image.Exif()
    picture.paste("red", (0, 0, width // 2, height))
    noted[ExifTags.Base.Orientation] = 6
    noted[ExifTags.IFD.GPSInfo] = {ExifTags.GPS.GPSLatitudeRef: "N"}
    picture.save(made := io.BytesIO(), "JPEG", exif=noted)
    return made.getvalue()


def upright_size(content: bytes) -> tuple[int, int]:
    """Return the size of that photo, which must be upright and bare."""
    with Image.open(io.BytesIO(content)) as picture:
        assert ExifTags.IFD.GPSInfo not in picture.getexif()
        assert picture.getexif().get(ExifTags.Base.Orientation, 1) == 1
        assert picture.getpixel((picture.width - 5, 5))[0] > 200
        return picture.size
