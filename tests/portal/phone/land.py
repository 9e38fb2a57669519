"""Two communes, one with villages and an outline around the school, and a camera's photo."""

import io
import random

from PIL import Image
from sqlalchemy import select

from office.council.maps.tables import outlines, villages
from office.council.places.tables import communes
from office.kit.derived_columns import derived_values, empty_text_values
from tests.office.casework.feedback.street import SCHOOL, Street

RED = (255, 0, 0)


def settled(street: Street) -> int:
    with street.change() as tx:

        def add(table, **values) -> int:
            row = empty_text_values(table) | values
            return tx.insert(table, **row | derived_values(table, row))

        home, _ = (
            add(communes, kind="commune", name=it, first_day=None) for it in ("Phúc Lĩnh", "Ưu Lộc")
        )
        for name in ("Đông Yên", "Bến Đò"):
            add(villages, name=name, place="xã Phúc Lĩnh", commune=home)
        ring = [[107, 16], [108, 16], [108, 17], [107, 17], [107, 16]]
        box = {"west": 107, "south": 16, "east": 108, "north": 17, "x": 0, "y": 0, "path": ""}
        inside = {"commune": home, "lat": SCHOOL[0], "lon": SCHOOL[1], "rings": [ring]}
        tx.connection.execute(outlines.insert(), box | inside)
    return home


def rows(street: Street, table) -> list:
    with street.house.office.connect() as connection:
        return list(connection.execute(select(table).order_by(table.c.id)).mappings())


def from_camera(width: int = 2000) -> bytes:
    """It lies on its side. Turned upright, the red corner is at the top right."""
    size = width, width * 3 // 4
    image = Image.frombytes("L", size, random.Random(1).randbytes(size[0] * size[1])).convert("RGB")
    image.paste(RED, (0, 0, width // 4, width // 4))
    notes = Image.Exif()
    notes[0x112], notes[0x110] = 6, "Galaxy J2"
    made = io.BytesIO()
    image.save(made, "JPEG", exif=notes)
    return made.getvalue()
