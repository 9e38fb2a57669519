"""The clerk brings villages, outlines and a map."""

import re

import pytest

from nghitruong.demo.office import maps
from nghitruong.demo.office.maps_villages import add_demo_villages
from office.council.maps import queries
from office.council.maps.svg import sketch_of
from office.council.maps.tables import sources, villages
from tests.office.council.maps.province import add_communes, archive, collection, square, upload


@pytest.mark.both_databases
def test_outlines_and_a_map_are_uploaded_replaced_and_removed(street) -> None:
    home, other, zone, _ = add_communes(street, "Ưu Lộc", "Khe Sến", "Hoàng Sa", "Lộc Khê")
    upload(street, "cu.geojson", collection(square("Lộc Khê", 107)))
    shapes = square("Ưu Lộc", 107), square("Khe Sến", 107.1), square("Hoàng Sa", 112)
    page = upload(street, "xa.geojson", collection(*shapes, square("<b>Lạ", 107.2)))
    for said in ("3 trong 4 xã", "ranh giới: xã Lộc Khê", "4, &lt;b&gt;Lạ", ">Trường Sa</text>"):
        assert said in page
    assert "không ghi tên “Hoàng Sa”" in upload(street, "la.pmtiles", archive("Paracel"))
    assert "không phải PMTiles hay GeoJSON" in upload(street, "a.pdf", b"%PDF-1.7\n")
    assert "tinh.pmtiles" in upload(street, "tinh.pmtiles", archive())
    with street.house.office.connect() as connection:
        points = (16.45, 107.05), (16.45, 107.15), (16.45, 112.05), (16.6, 107.05)
        assert [queries.commune_at(connection, it) for it in points] == [home, other, zone, None]
        assert [it.commune for it in sketch_of(connection).shapes] == [home, other]
        assert queries.commune_at(connection, queries.middle_of(connection, other)) == other
        assert queries.middle_of(connection) == (16.41, 107.31)
    for (id,) in street.house.rows(sources, "id"):
        street.house.clerk.fill_in("/office/maps", remove=str(id))
    with street.house.office.connect() as connection:
        assert (queries.has_map(connection), sketch_of(connection)) == (False, None)


@pytest.mark.slow
def test_villages_are_imported_and_typed_under_their_commune(street) -> None:
    (home,), clerk = add_communes(street, "Ưu Lộc"), street.house.clerk
    lines = "Tên thôn,Xã\nThôn Đông,uu loc\nThôn Đông,Xã Ưu Lộc\nThôn Lạc,Không Có\nThôn Bến,Ưu Lộc"
    clerk.open("/office/villages/import")
    preview = clerk.follow(clerk.hand_in("/office/villages/import", "thon.csv", lines.encode()))
    assert "không có tên này" in clerk.page
    clerk.fill_in(re.search(rf'action="({preview}[^"]*)"', clerk.page)[1])
    clerk.open("/office/villages/new")
    assert clerk.fill_in("/office/villages/new", name="Thôn Hạ", place="Lạ").status_code == 400
    clerk.fill_in("/office/villages/new", name="Thôn Hạ", place="ưu lộc")
    clerk.open("/office/villages/3/edit")
    clerk.fill_in("/office/villages/3/edit", name="Thôn Dâu")
    assert {*street.house.rows(villages, "place")} == {("xã Ưu Lộc",)}
    with street.house.office.connect() as connection:
        assert queries.villages_of(connection, home) == ["Thôn Bến", "Thôn Dâu", "Thôn Đông"]


def test_the_demonstration_has_villages_outlines_and_a_map(street) -> None:
    home, other = add_communes(street, "Ưu Lộc", "Khe Sến")
    add_demo_villages(street.house.site)
    maps.add_demo_map(street.house.site)
    street.house.work()
    with street.house.office.connect() as connection:
        assert queries.has_map(connection)
        assert queries.commune_at(connection, maps.centre_of(other)) == other
        assert queries.villages_of(connection, home) == ["Thôn Bến Đò", "Thôn Đông", "Thôn Trung"]
