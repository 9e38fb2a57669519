"""The stores, what may be set of them, and types by content."""

import io
import os
import tempfile
import time
import zipfile
from threading import Thread
from wsgiref.simple_server import make_server

import httpx
import pytest
from moto.server import ThreadedMotoServer

from hub.settings import BadSettings, Settings, load
from office.kit.files.file_types import detect_type, with_extension
from office.kit.files.store import open_store, store_errors
from office.kit.jobs import Retry
from tests.hub.served import closed_port
from tests.pace import PATIENCE


def s3(port):
    keys = {"s3_access_key": "dummy", "s3_secret_key": "dummy"}
    return {"s3_endpoint": f"http://127.0.0.1:{port}", "s3_bucket": "council", **keys}


@pytest.fixture(params=["folder", "s3", "database"])
def store(request, tmp_path, monkeypatch):
    if request.param == "folder":
        yield open_store(Settings(data_dir=tmp_path))
        return
    if request.param == "database":
        url = request.getfixturevalue("office_postgres").new_database("store", "TEMPLATE migrated")
        yield open_store(Settings(database_url=url))
        return
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    settings = Settings(**s3(server.get_host_and_port()[1]))
    with pytest.raises(Retry, match="store_away"), store_errors():  # no bucket yet
        open_store(settings).put("a/b", io.BytesIO(b"1"))
    httpx.put(
        f"{settings.s3_endpoint}/council", trust_env=False, timeout=PATIENCE
    ).raise_for_status()
    with closed_port() as port:  # what other programs were told must not lead ours elsewhere
        for name in ("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3"):
            monkeypatch.setenv(name, f"http://127.0.0.1:{port}")
        yield open_store(settings)
    server.stop()


@pytest.mark.slow
def test_a_store_keeps_lists_and_deletes(store):
    content = os.urandom(6 << 20)  # S3 gets it in two parts
    with tempfile.TemporaryFile() as file:
        file.write(content)
        file.seek(0)
        store.put("ab/large", file)
    store.put("parts/one", io.BytesIO(b"1"))
    assert b"".join(store.read("ab/large")) == content
    assert list(store.older("parts", time.time() + 60)) == ["parts/one"]
    assert not list(store.older("parts", time.time() - 60))
    for _ in range(2):
        store.delete("parts/one")
    with pytest.raises(FileNotFoundError):
        next(store.read("parts/one"))


def test_a_bucket_that_does_not_answer_is_worth_another_try():
    with closed_port() as port, pytest.raises(Retry, match="store_away"), store_errors():
        open_store(Settings(**s3(port))).put("a/b", io.BytesIO(b"1"))


@pytest.mark.parametrize("lacking", ["s3_endpoint", "s3_access_key", "s3_secret_key"])
def test_no_client_is_built_without_endpoint_and_keys(tmp_path, monkeypatch, lacking):
    monkeypatch.setattr("office.kit.files.s3.S3Store", lambda *_, **__: pytest.fail("built"))
    with closed_port() as port:
        given = s3(port) | {lacking: ""}
        with pytest.raises(BadSettings, match=f"{lacking}: missing"):
            load(tmp_path, {}, **given)
        with pytest.raises(ValueError, match="endpoint and both keys"):
            open_store(Settings(**given))


def package(member, content=""):
    with zipfile.ZipFile(made := io.BytesIO(), "w") as opened:
        opened.writestr(member, content)
    return made.getvalue()


def test_the_type_is_told_by_content_and_the_name_follows_it():
    types = {
        b"%PDF-1.7": "pdf",
        b"\xff\xd8\xff\xe0": "jpg",
        package("word/document.xml"): "docx",
        package("mimetype", "application/vnd.oasis.opendocument.text"): "odt",
        package("a.pdf"): "zip",
        "Họ tên;Đơn vị".encode("utf-16"): "txt",
        package("word/document.xml")[:40]: "",
        b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 cut off": "",
        b"\xef\xbb\xbf <html>": "",
        b"MZ\x90\x00": "",
    }
    assert {content: detect_type(io.BytesIO(content)) for content in types} == types
    assert (with_extension("a.JPEG", "jpg"), with_extension("a.bat", "txt")) == (
        "a.JPEG",
        "a.bat.txt",
    )


def test_a_file_is_deleted_on_a_store_that_knows_no_bulk_delete():
    asked = []

    def answer(environ, respond):
        asked.append((environ["REQUEST_METHOD"], environ["PATH_INFO"]))
        respond("204 No Content" if asked[-1][0] == "DELETE" else "400 Bad Request", [])
        return []

    with make_server("127.0.0.1", 0, answer) as server:
        server.timeout = PATIENCE
        (serving := Thread(target=server.handle_request)).start()
        open_store(Settings(**s3(server.server_port))).delete("ab/one")
        serving.join(PATIENCE)
    assert asked == [("DELETE", "/council/ab/one")]
