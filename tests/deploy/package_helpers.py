"""What `test_package.py` shares with other tests."""

import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from scripts import package
from tests.docs.debian import Machine, bootstrap
from tests.docs.table import CONVERTERS, DATA
from tests.support.machine import require
from tests.support.places import Place, places

Layers = tuple[Path, ...]
SECONDS = 180
DEB = "/srv/nghitruong.deb"
INSTALL = f"NGHITRUONG_LANGUAGE=en apt-get install --reinstall --no-install-recommends {DEB}"


def run(pc: Machine, script: str, user: str = "root", *, online: bool = False) -> str:
    """Run a script that must succeed, and return its output."""
    done = pc.type(f"(set -e\n{script}\n)", user, online=online)
    assert done.status == 0, done.told + pc.type("journalctl -n 40 -u 'nghi*'", "root").told
    return done.told.strip()


def wait_for(pc: Machine, condition: str) -> None:
    run(pc, f"for _ in $(seq {SECONDS}); do {condition} 2>/dev/null && exit; sleep 1; done; false")


def sessions(pc: Machine, data: str = DATA) -> list[str]:
    """Return the digests of a verified record."""
    return re.findall("[0-9a-f]{64}", run(pc, f"nghitruong verify --data {data}").splitlines()[0])


@pytest.fixture(scope="module")
def deb() -> Iterator[Path]:
    require("debootstrap", "containers", "systemd-nspawn", "loop devices", "chromium")
    with tempfile.TemporaryDirectory(prefix="nt-package-") as folder:
        yield package.build(Path(folder))


@pytest.fixture(scope="module")
def debian(deb: Path) -> Layers:
    """A Debian with what the package depends on, the converters and pkexec."""
    return add_dependencies(deb, deb.parent / "dependencies", bootstrap(deb.parent / "debian"))


def add_dependencies(deb: Path, folder: Path, clean: Path) -> Layers:
    depends = package.run("dpkg-deb", "--field", deb, "Depends").replace("\n", "")
    with Machine(folder, clean) as pc:
        run(pc, f"apt-get satisfy --no-install-recommends '{depends}'", online=True)
        run(pc, f"{CONVERTERS} pkexec", online=True)
    return pc.layers


@pytest.fixture
def disk(tmp_path: Path) -> Iterator[str]:
    """The device of an empty disk, whose label is no safe name for a folder."""
    package.run("mkfs.ext4", "-q", "-L", "../SAO LUU", tmp_path / "disk", "2G")
    device = package.run("losetup", "--find", "--show", tmp_path / "disk")
    yield device
    package.run("losetup", "--detach", device)


@contextmanager
def booted(deb: Path, below: Layers, *options: str) -> Iterator[tuple[Machine, Place]]:
    """Boot a PC on a network that leads nowhere, with the package's file on it."""
    with places(2) as (place, hall), tempfile.TemporaryDirectory(dir=deb.parent) as folder:
        place.connect(hall)
        place.take("192.168.10.2/24")
        network = f"--network-namespace-path=/run/netns/{place.name}"
        with Machine(Path(folder), *below, options=(network, *options)) as pc:
            shutil.copy(deb, f"{folder}/root{DEB}")
            yield pc, place
