"""What is refused or left out of a map's files, and why."""

import io
from datetime import date

import pytest

from hub.errors import UserError
from office.council.maps.geojson import read_outlines
from office.council.maps.shapes import contains, inner_point
from office.council.maps.tiles import facts_of
from office.council.places.rules import Commune, Gazetteer
from tests.office.council.maps.province import archive, collection, square

TODAY = date(2026, 12, 1)
PLACES = Gazetteer(
    [
        Commune(id=1, kind="commune", name="Ưu Lộc"),
        Commune(id=2, kind="commune", name="Ưu Điềm", last_day=date(2025, 6, 30), successor=1),
        Commune(id=3, kind="commune", name="Tân Phú"),
        Commune(id=4, kind="ward", name="Tân Phú"),
        Commune(id=5, kind="zone", name="Hoàng Sa"),
    ]
)


def test_good_outlines_are_kept_and_each_other_feature_is_named() -> None:
    content = collection(
        *(square("Xã Ưu Lộc", 107), square("uu diem", 107.1), square("Xã Ưu Lộc", 107)),
        *(square("Tân Phú", 107.2), square("Không Có", 107.3), square("xã Tân Phú", 16, 107)),
        *(square("xã Tân Phú", 560_000, 1_800_000), square("xã Tân Phú", 107, side=0), 7),
        square("Đặc khu Hoàng Sa", 112),
    )
    rings, faults = read_outlines(content, PLACES, TODAY)
    assert {id: len(it) for id, it in rings.items()} == {1: 2, 5: 1}
    reasons = ["twice", "ambiguous", "unknown", "swapped", "projected", "no_area", "no_area"]
    assert [(it.number, it.reason) for it in faults] == list(enumerate(reasons, 3))


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (b'{"features": [\n', "not_json"),
        ('{"a": "Hòa"}'.encode("latin-1"), "not_utf8"),
        (b"[1]", "no_features"),
        (collection(square("Ưu Lộc", 560_000)), "none_projected"),
        (collection(square("Ưu Lộc", 107), square("Paracel", 112)), "islands_unnamed"),
        (collection(square("Hoàng Sa", 114, 10)), "islands_unnamed"),
    ],
)
def test_outlines_are_refused(content: bytes, reason: str) -> None:
    with pytest.raises(UserError, match=f"maps.{reason}"):
        read_outlines(content, PLACES, TODAY)


def test_a_bent_commune_is_marked_inside_itself_and_an_enclave_is_outside() -> None:
    ring = [[(0, 0), (9, 0), (9, 9), (0, 9), (0, 0)], [(1, 1), (6, 1), (6, 8), (1, 8), (1, 1)]]
    assert contains(ring, *inner_point(ring))
    assert not contains(ring, 4.5, 4.5)


@pytest.mark.parametrize(
    ("at", "put", "reason"),
    [
        (7, b"\x02", "old_version"),
        (70, b"\x01", "cut_short"),
        (98, b"\x03", "not_gzip"),
        (99, b"\x02", "not_vector"),
        (101, b"\x08", "too_coarse"),
        (102, bytes(16), "elsewhere"),
        (140, bytes(9), "damaged"),
    ],
)
def test_a_faulty_archive_is_refused(at: int, put: bytes, reason: str) -> None:
    good = archive()
    with pytest.raises(UserError, match=f"maps.{reason}"):
        facts_of(io.BytesIO(good[:at] + put + good[at + len(put) :]))


def test_an_archive_that_reaches_the_islands_must_name_them_there() -> None:
    assert facts_of(io.BytesIO(archive("Quần đảo Hoàng Sa")))["layers"] == ["roads", "places"]
    with pytest.raises(
        UserError, match="islands_unnamed"
    ):  # its street of that name does not count
        facts_of(io.BytesIO(archive("Paracel Islands")))
