"""Builds the Debian package: Python, the program and its dependencies as wheels, and `deploy/`."""

import hashlib
import json
import os
import platform
import shutil
import subprocess
import sys
import tempfile
from argparse import ArgumentParser
from pathlib import Path
from string import Template

from packaging.utils import parse_wheel_filename

from scripts import interpreter
from scripts.components import bill_of_materials, locked
from scripts.environment import VERSION
from scripts.interpreter import GLIBC

ROOT = Path(__file__).resolve().parents[1]
DEBIAN = ROOT / "deploy/debian"
LIBRARY = "usr/lib/nghitruong"
COMPONENTS = "usr/share/doc/nghitruong/nghitruong.cdx.json"
SECONDS = 1800
# Where each file goes.
FILES = {
    "deploy/debian/open": f"{LIBRARY}/open",
    "deploy/debian/set-up.html": f"{LIBRARY}/set-up.html",
    "deploy/debian/set-up-link": f"{LIBRARY}/set-up-link",
    "deploy/debian/mount-disk": f"{LIBRARY}/mount-disk",
    "deploy/debian/released-units": f"{LIBRARY}/released-units",
    "deploy/debian/nghitruong-disk@.service": "lib/systemd/system/nghitruong-disk@.service",
    "deploy/debian/udev.rules": "lib/udev/rules.d/90-nghitruong.rules",
    "deploy/debian/nghitruong.desktop": "usr/share/applications/nghitruong.desktop",
    "deploy/debian/polkit.policy": "usr/share/polkit-1/actions/nghitruong.policy",
    "deploy/needrestart.conf": "etc/needrestart/conf.d/nghitruong.conf",
    "hub/web/static/icon.svg": "usr/share/icons/hicolor/scalable/apps/nghitruong.svg",
    "LICENSE": "usr/share/doc/nghitruong/copyright",
}


def run(*command: str | Path) -> str:
    """Run a command in the source folder and return its output."""
    return subprocess.check_output(command, cwd=ROOT, text=True, timeout=SECONDS).strip()


def pip(*arguments: str | Path) -> None:
    run(sys.executable, "-m", "pip", "--disable-pip-version-check", "--quiet", *arguments)


def download(lock: list[str]) -> Path:
    """Return a folder with the locked wheels. Later builds reuse it."""
    standards = ["manylinux2014", *(f"manylinux_2_{minor}" for minor in range(5, GLIBC + 1))]
    platforms = [f"--platform={name}_{platform.machine()}" for name in reversed(standards)]
    digest = hashlib.sha256(repr((lock, VERSION, platforms)).encode()).hexdigest()
    folder = ROOT / "build" / f"wheels-{digest[:12]}"
    if folder.exists():
        return folder
    folder.parent.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
        wanted = Path(scratch, "wanted.txt")
        wheels = Path(scratch, "wheels")
        print("Fetching the wheels …", file=sys.stderr)
        wanted.write_text("\n".join(lock), "utf-8")
        pip(
            *("download", "--no-deps", "--require-hashes", "--only-binary=:all:", *platforms),
            *(f"--python-version={VERSION}", "--dest", wheels, "--requirement", wanted),
        )
        wheels.rename(folder)
    return folder


def add_program(tree: Path) -> str:
    """Add Python, all wheels and the lock, and return the program's version."""
    lock = locked()
    library = tree / LIBRARY
    shutil.copytree(download(lock), library / "wheels")
    print("Fetching Python …", file=sys.stderr)
    interpreter.install(library / "python")
    (library / "requirements.txt").write_text("\n".join(lock) + "\n", "utf-8")
    run(sys.executable, "-m", "hatchling", "build", "--target=wheel", "--directory", library)
    [wheel] = library.glob("*.whl")
    return str(parse_wheel_filename(wheel.name)[1])


def add_components(tree: Path, version: str) -> None:
    """Add the CycloneDX list of components, with the licences that the tree's wheels state."""
    wheels = [str(wheel) for wheel in (tree / LIBRARY).glob("wheels/*.whl")]
    (tree / COMPONENTS).parent.mkdir(parents=True, exist_ok=True)
    components = bill_of_materials(version, wheels)
    (tree / COMPONENTS).write_text(json.dumps(components, indent=1), "utf-8")


def add_files(tree: Path) -> None:
    """Add units and scripts. Only tracked files go in: `deploy/.env` holds secrets."""
    tracked = run("git", "ls-files", "deploy", ":!deploy/debian").splitlines()
    for source, target in [*FILES.items(), *((name, f"{LIBRARY}/{name}") for name in tracked)]:
        (tree / target).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / source, tree / target)
    units = tree / "lib/systemd/system"
    shutil.copytree(tree / LIBRARY / "deploy/systemd", units, dirs_exist_ok=True)
    settings = [f"/{target}\n" for target in FILES.values() if target.startswith("etc/")]
    (tree / "DEBIAN").mkdir()
    (tree / "DEBIAN/conffiles").write_text("".join(settings), "utf-8")
    tasks = (ROOT / "scripts/package_tasks.py").read_bytes()
    common = (DEBIAN / "common").read_bytes().replace(b"@PACKAGE_TASKS@\n", tasks)
    for name in ("preinst", "postinst", "prerm", "postrm"):
        script = tree / "DEBIAN" / name
        script.write_bytes(common + (DEBIAN / name).read_bytes())
        script.chmod(0o755)
    for path in (tree, *tree.rglob("*")):
        if not path.is_symlink():
            path.chmod(0o755 if path.stat().st_mode & 0o100 else 0o644)
    (tree / "usr/bin").mkdir()
    (tree / "usr/bin/nghitruong").symlink_to("/opt/nghitruong/bin/nghitruong")


def build(folder: Path) -> Path:
    """Build the package in a folder and return its file."""
    architecture = run("dpkg", "--print-architecture")
    # With the commit's time, apt takes every later build for an upgrade.
    commit = run(
        "env", "TZ=UTC", "git", "log", "-1", "--format=%cd.%h", "--date=format-local:%Y%m%d%H%M%S"
    )
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        tree = Path(scratch)
        version = f"{add_program(tree)}+{commit}"
        add_components(tree, version)
        add_files(tree)
        control = Template((DEBIAN / "control").read_text("utf-8")).substitute(
            version=version,
            architecture=architecture,
            size=run("du", "-sk", tree).split()[0],
            glibc=GLIBC,
        )
        (tree / "DEBIAN/control").write_text(control, "utf-8")
        package = folder.resolve() / f"nghitruong_{version}_{architecture}.deb"
        # Wheels are compressed already, so more effort gains little.
        run("dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", tree, package)
    return package


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, default=ROOT / "dist")
    folder = parser.parse_args().folder
    os.umask(0o022)
    print(build(folder))


if __name__ == "__main__":
    main()
