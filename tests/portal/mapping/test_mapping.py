"""The portal serves the map and all that it needs."""

import io
import json

import pytest

from office.kit.files.content import storage_key
from office.kit.files.store import FolderStore
from portal.mapping.archive import copy_of
from portal.mapping.style import style_of
from tests.office.council.maps.province import archive, upload


@pytest.mark.both_databases
def test_the_map_is_served_by_ranges_and_nothing_else_of_the_store(public, bundled) -> None:
    get, content = public.guest().browser.get, archive()
    assert get("/map/setup.json").status_code == 404
    upload(public.street, "tinh.pmtiles", content)
    setup = get("/map/setup.json").json()
    address = setup["style"]["sources"]["own"]["url"].removeprefix("pmtiles://")
    part = get(address, headers={"range": "bytes=7-126"})
    assert (part.status_code, part.content) == (206, content[7:127])
    assert get(address, headers={"range": "bytes=999999-"}).status_code == 416
    assert get(f"/map/{public.street.photo()}.pmtiles").status_code == 404
    assert all(it in get(setup["inset"]).text for it in ("Hoàng Sa", "Trường Sa"))
    assert len(setup["middle"]) == 2
    assert get(setup["sheet"]).status_code == 200
    assert "http" not in json.dumps(setup)


def test_a_style_draws_water_below_roads_and_no_border() -> None:
    style = style_of({"layers": ["giao_thong", "boundary", "building", "Thủy hệ"]}, "/a")
    drawn = [it["source-layer"] for it in style["layers"] if it["type"] in ("fill", "line")]
    assert drawn == ["Thủy hệ", "Thủy hệ", "building", "giao_thong", "giao_thong"]
    assert "boundary" not in json.dumps(style)
    assert not {"glyphs", "sprite"} & set(style)


def test_a_copy_is_made_once_and_replaces_the_one_before(tmp_path) -> None:
    store, folder = FolderStore(tmp_path / "store"), tmp_path / "copies"
    for digest in ("aa1", "bb2"):
        store.put(storage_key(digest), io.BytesIO(digest.encode()))
        copy_of(store, digest, folder)
        store.delete(storage_key(digest))
    assert copy_of(store, "bb2", folder).read_bytes() == b"bb2"
    assert [it.name for it in folder.iterdir()] == ["bb2"]
