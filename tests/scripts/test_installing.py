"""What a lock names can be installed on any day, on the right Python, from where pip would."""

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
from scripts.environment import VERSION
from tests.support.runtimes import fetch_runtime, python_downloads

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
LOCKS = ("requirements/build.txt", "requirements/dev.txt")
SAY_VERSION = "import sys; print(*sys.version_info[:2], sep='.')"

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]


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
    for name in ("install", "environment.py", "python", "venv"):
        shutil.copy(ROOT / "scripts" / name, root / "scripts")
    shutil.copy(ROOT / ".python-version", root)
    (root / "pyproject.toml").write_text(PROJECT)
    (root / "backend.py").write_text(BACKEND)
    (root / "hatch_build.py").write_text("import hatchling")
    released(root, "project", "1.0")
    lock = released(index, "hatchling", "1.0") + released(index, "inner", "1.0")
    for name in LOCKS:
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


def script(project: Path, settings: str, name: str, *arguments: str, **variables: str):
    """Run one of our scripts for a user who has only these settings of pip."""
    (project / "pip.conf").write_text(f"[global]\n{settings}\n")
    variables = {
        "PATH": os.defpath,
        "HOME": str(project),
        "XDG_CONFIG_DIRS": str(project),
        "PIP_CONFIG_FILE": str(project / "pip.conf"),
        "PYTHON": sys.executable,
    } | variables
    command = [project / "scripts" / name, *arguments]
    return subprocess.run(
        command, cwd=project, env=variables, capture_output=True, text=True, timeout=120
    )


def install(project: Path, settings: str, kind: str = "run", **variables: str):
    return script(project, settings, "install", kind, **variables)


def offline(index: Path) -> str:
    return f"no-index = yes\nfind-links = {index}"


def ask(folder: Path, code: str) -> str:
    return subprocess.check_output([folder / "bin/python", "-c", code], text=True).strip()


def installers(project: Path) -> list[str]:
    """Return what installed the locked version of a package, and what installed the project."""
    [packages] = project.glob(".venv/lib/*/site-packages")
    names = ("inner-1.0.dist-info", "project-1.0.dist-info")
    return [(packages / name / "INSTALLER").read_text().strip() for name in names]


def test_uv_installs_from_the_mirror_that_pip_is_set_to(project: Path, mirror: str) -> None:
    done = install(project, f"{mirror}\nquiet = 1")
    assert done.returncode == 0, done.stderr
    assert installers(project) == ["uv", "uv"], done.stderr
    assert "Installing Nghị Trường" in done.stderr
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
    done = install(project, offline(index), "dev")
    assert installers(project) == ["uv", "uv"], done.stderr
    assert any(project.glob(".venv/lib/*/site-packages/__pycache__/inner.*.pyc"))


def test_a_lock_installs_the_day_after_a_release_of_what_it_names_by_an_extra(project, index):
    outer = released(index, "outer", "1.0", "Requires-Dist: inner[more]\n")
    (project / "lock.txt").write_text(
        outer + released(index, "inner", "1.0", "Provides-Extra: more\n")
    )
    done = script(project, offline(index), "venv", "hall", "lock.txt")
    assert done.returncode == 0, done.stderr
    assert ask(project / "hall", "import inner, outer; print(inner.version)") == "1.0"
    assert any(project.glob("hall/lib/*/site-packages/__pycache__/inner.*.pyc"))


@pytest.fixture
def older(project: Path) -> dict[str, str]:
    """The variables of a machine that has only Python 3.11, with which `.venv` was made."""
    python, programs = fetch_runtime("python", "3.11"), project / "programs"
    subprocess.run([python, "-m", "venv", "--without-pip", project / ".venv"], check=True)
    (project / ".venv/notes.txt").write_text("mine")
    programs.mkdir()
    for name in ("cat", "dirname", "rm", "sha256sum"):
        (programs / name).symlink_to(shutil.which(name))
    return {"PYTHON": "", "PATH": f"{python.parent}:{programs}"}


@pytest.mark.parametrize(
    ("offered", "chosen"), [(("3.15",), "3.15"), (("3.15", VERSION), VERSION)], ids=str
)
def test_an_older_environment_gets_the_best_python_at_hand(project, index, older, offered, chosen):
    folders = [str(fetch_runtime("python", version).parent) for version in offered]
    path = ":".join([*folders, older["PATH"]])
    done = install(project, offline(index), **older | {"PATH": path})
    assert done.returncode == 0, done.stderr
    assert ask(project / ".venv", f"import inner; {SAY_VERSION}") == chosen
    assert [it.name for it in project.glob(".venv/lib/*")] == [f"python{chosen}"]
    assert (project / ".venv/notes.txt").read_text() == "mine"


@pytest.mark.exhaustive
def test_uv_fetches_the_python_that_the_machine_lacks(project, index, older, tmp_path):
    downloads = {"UV_PYTHON_DOWNLOADS_JSON_URL": python_downloads(tmp_path)}
    done = install(project, offline(index), **older, **downloads)
    assert done.returncode == 0, done.stderr
    assert ask(project / ".venv", f"import inner; {SAY_VERSION}") == VERSION
    assert ask(project / ".venv", "import sys; print(sys.base_prefix)") == f"{project}/.venv/python"


def test_without_a_python_one_sentence_says_what_to_install(project, index, older, tmp_path):
    before = sorted(project.glob(".venv/**/*"))
    done = install(project, offline(index), **older, UV_PYTHON_INSTALL_MIRROR=tmp_path.as_uri())
    assert done.returncode != 0
    assert done.stderr.splitlines()[2:] == [
        f"Python {VERSION} could not be fetched: install it outside any home folder, "
        f"as python{VERSION} on the PATH, and run this again."
    ]
    assert sorted(project.glob(".venv/**/*")) == before


def test_a_failed_rebuild_leaves_the_older_environment(project, index, older):
    before = sorted(project.glob(".venv/**/*"))
    (index / "inner-1.0-py3-none-any.whl").unlink()
    assert install(project, offline(index)).returncode != 0
    assert sorted(project.glob(".venv/**/*")) == before
    assert ask(project / ".venv", SAY_VERSION) == "3.11"


@pytest.mark.parametrize("name", ["hatchling", "inner"])
def test_a_file_with_another_digest_is_refused(project: Path, index: Path, name: str) -> None:
    released(index, name, "1.0", "Summary: changed since it was locked\n")
    done = install(project, offline(index))
    assert done.returncode != 0
    assert "Hash mismatch" in done.stderr
    assert not any(project.glob(f".venv/lib/*/site-packages/{name}.py"))
    assert not any(project.glob(".venv/installed*"))


def test_screens_that_do_not_bundle_are_named(project: Path, index: Path) -> None:
    (project / "hatch_build.py").write_text("raise SystemExit(1)")
    done = install(project, offline(index))
    assert done.returncode != 0
    assert "could not be bundled" in done.stderr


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
