"""What a lock names can be installed on any day, with pip or uv, from wherever pip is set to."""

import hashlib
import os
import shutil
import ssl
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from hub.auth import certificates
from scripts import environment

ROOT = Path(__file__).resolve().parents[2]
ABOUT = "Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n{more}"
TAGS = "Wheel-Version: 1.0\nGenerator: tests\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
PROJECT = """
[build-system]
requires = []
build-backend = "backend"
backend-path = ["."]

[tool.hatch.build.targets.wheel]
packages = ["scripts"]
"""
BACKEND = """
import shutil

def build_editable(folder, *_, **__):
    shutil.copy("project-1.0-py3-none-any.whl", folder)
    return "project-1.0-py3-none-any.whl"
"""
FALLBACK = "Installing with pip instead"

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


def released(index: Path, name: str, version: str, more: str = "", program: bytes = b"") -> str:
    """Put a package into an index of our own; return its line in a lock."""
    file, about = index / f"{name}-{version}-py3-none-any.whl", f"{name}-{version}.dist-info"
    with zipfile.ZipFile(file, "w") as wheel:
        wheel.writestr(f"{name}.py", f"version = {version!r}\n")
        wheel.writestr(f"{about}/METADATA", ABOUT.format(name=name, version=version, more=more))
        wheel.writestr(f"{about}/WHEEL", TAGS)
        wheel.writestr(f"{about}/RECORD", "")
        if program:
            entry = zipfile.ZipInfo(f"{name}-{version}.data/scripts/{name}")
            entry.external_attr = 0o100755 << 16
            wheel.writestr(entry, program)
    return f"{name}=={version} --hash=sha256:{hashlib.sha256(file.read_bytes()).hexdigest()}\n"


def test_a_lock_installs_the_day_after_a_release_of_what_it_names_by_an_extra(
    tmp_path: Path,
) -> None:
    index, lock, made = tmp_path / "index", tmp_path / "lock.txt", tmp_path / "made"
    index.mkdir()
    outer = released(index, "outer", "1.0", "Requires-Dist: inner[more]\n")
    lock.write_text(outer + released(index, "inner", "1.0", "Provides-Extra: more\n"))
    released(index, "inner", "1.1", "Provides-Extra: more\n")
    ours = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(index), "PIP_CONFIG_FILE": os.devnull}
    script = str(ROOT / "scripts/venv")
    subprocess.run([script, str(made), str(lock)], env=os.environ | ours, check=True, timeout=200)
    asked = [str(made / "bin/python"), "-c", "import inner, outer; print(inner.version)"]
    assert subprocess.run(asked, capture_output=True, text=True, check=True).stdout == "1.0\n"


@pytest.mark.exhaustive
@pytest.mark.timeout(900)
@pytest.mark.parametrize("lock", [*environment.LOCKS.values(), environment.UV_LOCK])
def test_pip_accepts_the_locks_that_uv_installs(lock: str) -> None:
    options = ["--dry-run", "--ignore-installed", "--no-deps", "--require-hashes", "--quiet"]
    command = [sys.executable, "-m", "pip", "install", *options, "-r", lock]
    subprocess.run(command, cwd=ROOT, check=True, timeout=880)


@pytest.fixture
def index(tmp_path: Path) -> Path:
    (tmp_path / "index").mkdir()
    return tmp_path / "index"


@pytest.fixture
def project(tmp_path: Path, index: Path) -> Path:
    """A small project with our scripts. Its locks name what `index` holds, the real uv too."""
    root = tmp_path / "project"
    for folder in ("scripts", "requirements"):
        (root / folder).mkdir(parents=True)
    for name in ("install", "environment.py", "venv"):
        shutil.copy(ROOT / "scripts" / name, root / "scripts")
    (root / "pyproject.toml").write_text(PROJECT)
    (root / "backend.py").write_text(BACKEND)
    (root / "hatch_build.py").write_text("import hatchling")
    released(root, "project", "1.0")
    lock = released(index, "hatchling", "1.0") + released(index, "inner", "1.0")
    for name in environment.LOCKS.values():
        (root / name).write_text(lock)
    released(index, "inner", "1.1")
    uv = Path(sys.prefix, "bin/uv").read_bytes()
    (root / environment.UV_LOCK).write_text(released(index, "uv", "1.0", program=uv))
    return root


@pytest.fixture
def mirror(tmp_path: Path, index: Path, project: Path) -> Iterator[str]:
    """Serve `index` under a certificate of a private authority; yield pip's settings for it."""
    for wheel in list(index.iterdir()):
        folder = index / wheel.name.partition("-")[0]
        folder.mkdir(exist_ok=True)
        wheel.rename(folder / wheel.name)
    files = certificates.ensure_server(tmp_path, "Mirror", ["localhost"], datetime.now(UTC))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files.certificate, files.key)
    handler = partial(SimpleHTTPRequestHandler, directory=index)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever).start()
        authority = certificates.authority_file(tmp_path)
        yield f"index-url = https://localhost:{server.server_port}\ncert = {authority}"
        server.shutdown()


def install(project: Path, settings: str, kind: str = "run") -> subprocess.CompletedProcess[str]:
    """Run `scripts/install` for a user who has only these settings of pip."""
    (project / "pip.conf").write_text(f"[global]\n{settings}\n")
    variables = {
        "PATH": os.defpath,
        "HOME": str(project),
        "XDG_CONFIG_DIRS": str(project),
        "PIP_CONFIG_FILE": str(project / "pip.conf"),
        "PYTHON": sys.executable,
    }
    command = [project / "scripts/install", kind]
    return subprocess.run(command, env=variables, capture_output=True, text=True, timeout=55)


def installers(project: Path) -> list[str]:
    """Return what installed the locked version of a package, and what installed the project."""
    [packages] = project.glob(".venv/lib/*/site-packages")
    names = ("inner-1.0.dist-info", "project-1.0.dist-info")
    return [(packages / name / "INSTALLER").read_text().strip() for name in names]


def test_uv_installs_from_the_mirror_that_pip_is_set_to(project: Path, mirror: str) -> None:
    done = install(project, f"{mirror}\nquiet = 1")
    assert done.returncode == 0, done.stderr
    assert installers(project) == ["uv", "uv"], done.stderr
    assert all(f"[{step}/4]" in done.stderr for step in range(1, 5))
    assert install(project, mirror).stderr == ""


def test_uv_looks_past_an_index_with_wheels_for_another_python(
    project: Path, index: Path, mirror: str, tmp_path: Path
) -> None:
    folder, name = tmp_path / "other/inner", "inner-1.0-cp310-cp310-manylinux2014_x86_64.whl"
    folder.mkdir(parents=True)
    shutil.copy(index / "inner/inner-1.0-py3-none-any.whl", folder / name)
    (folder / "index.html").write_text(f'<a href="{name}">{name}</a>')
    done = install(project, f"{mirror}\nextra-index-url = {folder.parent.as_uri()}")
    assert installers(project) == ["uv", "uv"], done.stderr


def test_uv_installs_from_a_folder_and_compiles_for_the_tests(project: Path, index: Path) -> None:
    done = install(project, f"no-index = yes\nfind-links = {index}", "dev")
    assert installers(project) == ["uv", "uv"], done.stderr
    assert any(project.glob(".venv/lib/*/site-packages/__pycache__/inner.*.pyc"))


@pytest.mark.parametrize("trouble", ["missing", "failing"])
def test_pip_installs_where_uv_does_not(project: Path, index: Path, trouble: str) -> None:
    lock = released(index, "uv", "2.0", program=b"#!/bin/sh\nexit 1\n")
    (project / environment.UV_LOCK).write_text(lock)
    if trouble == "missing":
        (index / "uv-2.0-py3-none-any.whl").unlink()
    done = install(project, f"no-index = yes\nfind-links = {index}")
    assert done.returncode == 0, done.stderr
    assert FALLBACK in done.stderr
    assert installers(project) == ["pip", "pip"]


@pytest.mark.parametrize("name", ["hatchling", "inner"])
def test_a_file_with_another_digest_is_refused(project: Path, index: Path, name: str) -> None:
    released(index, name, "1.0", "Summary: changed since it was locked\n")
    done = install(project, f"no-index = yes\nfind-links = {index}")
    assert done.returncode != 0
    assert "Hash mismatch" in done.stderr
    assert not any(project.glob(f".venv/lib/*/site-packages/{name}.py"))
    assert not any(project.glob(".venv/installed*"))


def test_screens_that_do_not_bundle_are_not_blamed_on_uv(project: Path, index: Path) -> None:
    (project / "hatch_build.py").write_text("raise SystemExit(1)")
    done = install(project, f"no-index = yes\nfind-links = {index}")
    assert done.returncode != 0
    assert "could not be bundled" in done.stderr
    assert FALLBACK not in done.stderr


def test_uv_is_told_of_the_proxy_and_the_further_indexes_of_pip(tmp_path: Path) -> None:
    settings = {
        "proxy": "http://proxy.example:3128",
        "extra-index-url": "\nhttps://one.example\nhttps://two.example",
        "trusted-host": "one.example",
        "cert": str(tmp_path),
        "timeout": "90.0",
    }
    assert environment.uv_variables(settings) == {
        "HTTP_PROXY": "http://proxy.example:3128",
        "HTTPS_PROXY": "http://proxy.example:3128",
        "UV_INDEX": "https://one.example https://two.example",
        "UV_INSECURE_HOST": "one.example",
        "SSL_CERT_DIR": str(tmp_path),
        "UV_HTTP_TIMEOUT": "90",
    }


@pytest.mark.parametrize("own", ["a.conf", "z.conf"])
def test_the_file_that_wins_for_pip_wins_for_uv(tmp_path: Path, monkeypatch, own: str) -> None:
    (tmp_path / "pip").mkdir()
    (tmp_path / "pip/pip.conf").write_text("[global]\ncert = /machine\n[install]\ntimeout = 5\n")
    (tmp_path / own).write_text("[global]\ncert = /own\ntimeout = 9\nproxy = file\n")
    for name in ("PIP_CERT", "PIP_TIMEOUT"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("XDG_CONFIG_DIRS", str(tmp_path))
    monkeypatch.setenv("PIP_CONFIG_FILE", str(tmp_path / own))
    monkeypatch.setenv("PIP_PROXY", "variable")
    settings = environment.read_pip_settings([sys.executable, "-m", "pip"])
    assert [settings[name] for name in ("cert", "timeout", "proxy")] == ["/own", "5", "variable"]
