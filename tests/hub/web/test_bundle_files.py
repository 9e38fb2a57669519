"""A screen's script is compressed for the browsers that accept it."""

import pytest
from starlette.testclient import TestClient

from hub.web.bundle import BundleFiles
from hub.web.static_files import CACHE_FOREVER

SCRIPT = "console.log('Tán thành');" * 100


@pytest.mark.parametrize(
    ("accepted", "encoding"),
    [("gzip, br", "gzip"), ("gzip;q=0.5", "gzip"), ("gzip;q=0", None), ("identity", None)],
)
def test_a_script_is_the_same_in_either_encoding(tmp_path, accepted, encoding):
    (tmp_path / "main.js").write_text(SCRIPT, "utf-8")
    client = TestClient(BundleFiles(directory=tmp_path), headers={"accept-encoding": accepted})
    response = client.get("/main.js")
    assert (response.text, response.headers.get("content-encoding")) == (SCRIPT, encoding)
    assert response.headers["cache-control"] == CACHE_FOREVER
    assert response.headers["vary"] == "Accept-Encoding"
    again = client.get("/main.js", headers={"if-none-match": response.headers["etag"]})
    assert again.status_code == 304


@pytest.mark.parametrize(
    ("accepted", "encoding"), [("gzip, br", "br"), ("gzip, br;q=0", "gzip"), ("gzip", "gzip")]
)
def test_the_builds_brotli_copy_goes_to_those_who_accept_it(tmp_path, accepted, encoding):
    (tmp_path / "main.js").write_text(SCRIPT, "utf-8")
    (tmp_path / "main.js.br").write_bytes(b"built")
    client = TestClient(BundleFiles(directory=tmp_path), headers={"accept-encoding": accepted})
    with client.stream("GET", "/main.js") as response:
        assert response.headers["content-encoding"] == encoding
        assert "javascript" in response.headers["content-type"]
        assert (b"".join(response.iter_raw()) == b"built") is (encoding == "br")
