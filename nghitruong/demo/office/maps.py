"""Outlines and a small vector map of the made-up province. A job draws and takes them in."""

import io
import json
from collections.abc import Iterator
from itertools import pairwise
from math import sin

from db.engine import write
from hub.web.users import Site
from nghitruong.demo.office.feedback_past import centre_of
from nghitruong.demo.office.maps_tiles import AREA, LINE, POINT, Feature, archive_of
from nghitruong.demo.office.maps_villages import names_in
from nghitruong.demo.office.registers import CLERK
from office.council.maps.shapes import Position
from office.council.maps.uploads import MapUpload
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.files.file_types import detect_type
from office.kit.jobs import Job, JobKind, enqueue

# Half the distances of `centre_of`, and how far a corner reaches into the next row.
ACROSS, DOWN, TIP = 0.0235, 0.0225, 0.006
VILLAGES_AT = ((0.0032, 0.0012), (0.0006, -0.0022), (-0.0022, 0.0014))


def add_demo_map(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, MAKE_UP)


def _make_up(job: Job) -> None:
    with job.office.connect() as connection:
        present = [
            commune for commune in gazetteer(connection).by_id.values() if not commune.last_day
        ]
    result = {
        "ranh-gioi-xa.geojson": json.dumps({"features": list(map(_outline, present))}).encode(),
        "ban-do-tinh.pmtiles": archive_of(
            [feature for commune in present for feature in _features(commune)]
        ),
    }
    for name, content in result.items():
        file, arrival = io.BytesIO(content), MapUpload()
        arrival.read(job, name, file, detect_type(file))
        digest = save_file(job.office, job.settings, file, job.now)
        with change(job.office, CLERK, job.now) as tx:
            arrival.keep(tx, digest)


def _outline(commune: Commune) -> dict[str, object]:
    lat, lon = centre_of(commune.id)
    shift = centre_of(7)[1] - centre_of(1)[1]  # of every second row
    tip = ACROSS - shift if (commune.id - 1) // 6 % 2 else shift - ACROSS
    upper = [(-ACROSS, DOWN - TIP), (tip, DOWN + TIP), (ACROSS, DOWN - TIP)]
    corners = [(lon + x, lat + y) for x, y in (*upper, *((x, -y) for x, y in upper[::-1]))]
    ring = _winding([*corners, corners[0]], 0.003)
    geometry = {"type": "Polygon", "coordinates": [ring]}
    return {"type": "Feature", "properties": {"ten_xa": commune.title}, "geometry": geometry}


def _winding(line: list[Position], by: float) -> list[Position]:
    """Each point moves by where it is, so that neighbours keep their common border."""
    steps = (
        (x + (a - x) * value / 6, y + (b - y) * value / 6)
        for (x, y), (a, b) in pairwise(line)
        for value in range(6)
    )
    return [(x + by * sin(y * 230), y + by * sin(x * 190)) for x, y in (*steps, line[-1])]


def _features(commune: Commune) -> Iterator[Feature]:
    lat, lon = centre_of(commune.id)

    def line(*points: Position) -> list[Position]:
        return _winding([(lon + x, lat + y) for x, y in points], 0.0002)

    for x in (-ACROSS, ACROSS):
        yield Feature("roads", LINE, line((0, 0), (x / 4, 0), (x, 0)), "Đường tỉnh 4")
        yield Feature("roads", LINE, line((0, 0), (0, x / 4), (0, x)))
        banks = line((0, -0.003), (x, -0.003), (x, -0.004), (0, -0.004), (0, -0.003))
        yield Feature("water", AREA, banks[:: 1 if x > 0 else -1])
    yield Feature("roads", LINE, line((-0.003, 0), (-0.0025, 0.002), (0.002, 0.0018), (0.003, 0)))
    yield Feature("roads", LINE, line((-0.002, 0), (-0.0016, -0.0016), (0.004, -0.0013)))
    yield Feature("pois", POINT, [(lon + 0.0008, lat - 0.0006)], "Trường tiểu học")
    for name, (x, y) in zip(names_in(commune), VILLAGES_AT, strict=True):
        yield Feature("places", POINT, [(lon + x, lat + y)], name)
    for number in range(-12, 12):
        x, y = lon + number * 0.0004 + 0.0001, lat + (0.0007 if number % 3 else -0.0009)
        walls = [(x, y), (x + 0.00018, y), (x + 0.00018, y - 0.00012), (x, y - 0.00012)]
        yield Feature("buildings", AREA, walls)


MAKE_UP = JobKind("maps.making_up", _make_up, quiet=True)
