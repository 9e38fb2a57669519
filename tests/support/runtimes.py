"""Other versions of Python and Node than the tests' own, from conda-forge."""

import asyncio
import json
import platform
import sys
import tarfile
from pathlib import Path
from tempfile import mkdtemp

import rattler

from scripts import interpreter

KEPT = Path(sys.prefix, "runtimes")


def fetch_runtime(package: str, version: str) -> Path:
    """Return the program of `python` or `nodejs` in a version. It is kept from run to run."""
    folder = KEPT / f"{package}-{version}"
    if not folder.exists():
        KEPT.mkdir(exist_ok=True)
        unfinished = Path(mkdtemp(dir=KEPT))
        asyncio.run(_install(f"{package} {version}.*", unfinished, folder))
        unfinished.chmod(0o755)
        try:
            unfinished.rename(folder)
        except OSError:
            assert folder.exists()  # another worker was quicker
    return folder / "bin" / package.removesuffix("js")


async def _install(wanted: str, folder: Path, prefix: Path) -> None:
    system = rattler.VirtualPackage.detect()
    records = await rattler.solve(
        [interpreter.CHANNEL], [wanted], virtual_packages=system, add_pip_as_python_dependency=True
    )
    await rattler.install(records, folder, alternative_target_prefix=prefix, show_progress=False)


def python_downloads(folder: Path, seen_as: str = "") -> str:
    """Offer uv our interpreter in place of its own downloads; return the list's address.

    `seen_as` is the folder's path on the machine where uv runs.
    """
    interpreter.install(folder / "python")
    with tarfile.open(folder / "python.tar.gz", "w:gz", compresslevel=1) as archive:
        archive.add(folder / "python", "python", filter=_without_machine_files)
    [version] = (it.version for it in interpreter.locked_builds() if it.name == "python")
    there, machine = seen_as or str(folder), platform.machine()
    download = {
        **dict(zip(("major", "minor", "patch"), map(int, version.split(".")), strict=True)),
        "name": "cpython",
        "os": "linux",
        "libc": "gnu",
        "prerelease": "",
        "variant": None,
        "arch": {"family": machine, "variant": None},
        "url": f"file://{there}/python.tar.gz",
        "sha256": None,
    }
    downloads = {f"cpython-{version}-linux-{machine}-gnu": download}
    (folder / "pythons.json").write_text(json.dumps(downloads))
    return f"file://{there}/pythons.json"


def _without_machine_files(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
    return None if member.linkname.startswith("/") else member  # uv unpacks no such link
