"""Communes with square outlines, small archives, and a clerk who uploads them."""

import json

from nghitruong.demo.office.maps_tiles import LINE, POINT, Feature, archive_of
from office.council.places.tables import communes
from office.kit.derived_columns import derived_values, empty_text_values
from tests.office.kit.files.sending import patch, post

ROAD = Feature("roads", LINE, [(107.3, 16.4), (107.32, 16.42)], "Đường Hoàng Sa")


def add_communes(street, *names: str) -> list[int]:
    rows = [
        empty_text_values(communes) | {"kind": "commune", "name": it, "first_day": None}
        for it in names
    ]
    with street.change() as tx:
        return [tx.insert(communes, **it | derived_values(communes, it)) for it in rows]


def square(name: str, west: float, south: float = 16.4, side: float = 0.1) -> dict:
    ring = [[west, south], [west + side, south], [west + side, south + side], [west, south + side]]
    geometry = {"type": "Polygon", "coordinates": [ring]}
    return {"properties": {"tinh": "Ưu Lộc", "ten": name}, "geometry": geometry}


def collection(*features: object) -> bytes:
    return json.dumps({"features": features}).encode()


def archive(island: str | None = None) -> bytes:
    far = [] if island is None else [Feature("places", POINT, [(112.34, 16.83)], island)]
    return archive_of([ROAD, *far], (10, 12))


def upload(street, name: str, content: bytes) -> str:
    """Return the page of the maps once the file has been checked."""
    clerk = street.house.clerk
    begun = post(clerk, "/office/maps/files", name=name, size=len(content), modified="1")
    assert patch(clerk, begun.headers["location"], 0, content).status_code == 204
    street.house.work()
    return clerk.open("/office/maps").text
