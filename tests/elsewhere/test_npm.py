"""The screens are built from what their lock names, whatever has been released since."""

import base64
import hashlib
import io
import json
import shutil
import subprocess
import tarfile
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest

from hatch_build import bundle_when_stale, install_packages
from tests.support.browsing import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(300)]


def released(registry: Path, url: str, version: str) -> dict[str, Any]:
    """Put a package into a registry of our own; return what that says of it."""
    about, file = {"name": "inner", "version": version}, registry / f"inner-{version}.tgz"
    content, entry = json.dumps(about).encode(), tarfile.TarInfo("package/package.json")
    entry.size = len(content)
    with tarfile.open(file, "w:gz") as packed:
        packed.addfile(entry, io.BytesIO(content))
    digest = base64.b64encode(hashlib.sha512(file.read_bytes()).digest()).decode()
    return about | {"dist": {"tarball": f"{url}/{file.name}", "integrity": f"sha512-{digest}"}}


@pytest.fixture
def locked(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[dict[str, str]]:
    """The entry of 1.0.0 in a lock, on the day after 1.1.0 was released."""
    files = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), files) as server:
        url = f"http://127.0.0.1:{server.server_port}"
        versions = {one: released(tmp_path, url, one) for one in ("1.0.0", "1.1.0")}
        listed = {"name": "inner", "dist-tags": {"latest": "1.1.0"}, "versions": versions}
        (tmp_path / "inner").write_text(json.dumps(listed))
        ours = {"registry": url, "cache": str(tmp_path / "cache"), "noproxy": "127.0.0.1"}
        for name, value in ours.items():
            monkeypatch.delenv(f"npm_config_{name}".upper(), raising=False)
            monkeypatch.setenv(f"npm_config_{name}", value)
        Thread(target=server.serve_forever).start()
        yield {"version": "1.0.0", "integrity": versions["1.0.0"]["dist"]["integrity"]}
        server.shutdown()


def built_with(root: Path, wanted: str, locked: dict[str, str]) -> str:
    """Build a project that wants a range, as ours is built; return the version it got."""
    (root / "scripts").mkdir(parents=True)
    (root / "scripts/bundle.ts").touch()
    shutil.copy(ROOT / ".npmrc", root)
    project = {"dependencies": {"inner": wanted}}
    lock = {"lockfileVersion": 3, "packages": {"": project, "node_modules/inner": locked}}
    (root / "package.json").write_text(json.dumps(project))
    (root / "package-lock.json").write_text(json.dumps(lock))
    bundle_when_stale(root)
    return str(json.loads((root / "node_modules/inner/package.json").read_text())["version"])


def test_a_later_release_is_not_taken(tmp_path: Path, locked: dict[str, str]) -> None:
    assert built_with(tmp_path / "project", "^1.0.0", locked) == "1.0.0"


def test_what_the_lock_lacks_is_not_resolved(
    tmp_path: Path, locked: dict[str, str], capfd: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(subprocess.CalledProcessError):
        built_with(tmp_path / "project", "^1.1.0", locked)
    assert "inner@1.0.0 does not satisfy inner@1.1.0" in capfd.readouterr().err


def test_packages_for_checks_come_only_when_asked_for_and_then_stay(
    tmp_path: Path, locked: dict[str, str]
) -> None:
    root = tmp_path / "project"
    root.mkdir()
    project = {"devDependencies": {"inner": "1.0.0"}}
    packages = {"": project, "node_modules/inner": locked | {"dev": True}}
    (root / "package.json").write_text(json.dumps(project))
    (root / "package-lock.json").write_text(
        json.dumps({"lockfileVersion": 3, "packages": packages})
    )
    for dev, expected in ((False, False), (True, True), (False, True)):
        install_packages(root, dev=dev)
        assert (root / "node_modules/inner").exists() == expected
