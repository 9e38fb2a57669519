"""Installs the Python that the Debian package and the container bring, or locks its version.

It is conda-forge's build, without the parts that the machine or nobody needs.
"""

import asyncio
import json
import shutil
from argparse import ArgumentParser
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import rattler

ROOT = Path(__file__).resolve().parents[1]
LOCK = ROOT / "requirements/interpreter.json"
CHANNEL = "conda-forge"
PLATFORMS = ("linux-64", "linux-aarch64")
PREFIX = "/opt/nghitruong/python"  # where it runs; some of its files name that
GLIBC = 36  # of Debian 12, the oldest system that it runs on
SECONDS = 1800
LEFT_OUT = ("ca-certificates", "tzdata", "tk", "ld_impl_")
UNUSED = ("conda-meta", "include", "man", "share/doc", "share/man")
# A province adds its own authorities to the machine, and the machine's updates bring new zones.
MACHINE_FILES = {
    "ssl/cert.pem": "/etc/ssl/certs/ca-certificates.crt",
    "ssl/certs": "/etc/ssl/certs",
    "share/zoneinfo": "/usr/share/zoneinfo",
}


class Build(NamedTuple):
    """One locked file of the channel."""

    name: str
    version: str
    build: str
    subdir: str
    file: str
    sha256: str
    licence: str


def locked_builds() -> list[Build]:
    """Return the interpreter and its libraries for this machine's processor."""
    lock = json.loads(LOCK.read_text(encoding="utf-8"))
    return [Build(**entry) for entry in lock[str(rattler.Subdir.current())]]


async def resolve(platform: str) -> list[Build]:
    """Return the newest build of the version in `.python-version`, with its libraries."""
    version = (ROOT / ".python-version").read_text(encoding="utf-8").strip()
    system = [
        rattler.GenericVirtualPackage(
            rattler.PackageName(name), rattler.Version(number), rattler.BuildString("0")
        )
        for name, number in (("__glibc", f"2.{GLIBC}"), ("__linux", "6"), ("__unix", "0"))
    ]
    records = await rattler.solve(
        [CHANNEL],
        [f"python {version}.* *_cp{version.replace('.', '')}"],  # not the free-threaded one
        platforms=[rattler.Subdir(platform), rattler.Subdir("noarch")],
        virtual_packages=system,
    )
    return sorted(
        Build(
            name=record.name.normalized,
            version=str(record.version),
            build=str(record.build),
            subdir=str(record.subdir),
            file=record.file_name,
            sha256=(record.sha256 or b"").hex(),
            licence=record.license or "",
        )
        for record in records
        if not record.name.normalized.startswith(LEFT_OUT)
    )


def write_lock() -> None:
    lock = {
        platform: [build._asdict() for build in asyncio.run(resolve(platform))]
        for platform in PLATFORMS
    }
    LOCK.write_text(json.dumps(lock, indent=1) + "\n", encoding="utf-8")


def _record_of(build: Build) -> rattler.RepoDataRecord:
    package = rattler.PackageRecord(
        build.name,
        build.version,
        rattler.BuildString(build.build),
        build_number=0,
        subdir=build.subdir,
        sha256=bytes.fromhex(build.sha256),
    )
    channel = rattler.Channel(CHANNEL).base_url.rstrip("/")
    url = f"{channel}/{build.subdir}/{build.file}"
    return rattler.RepoDataRecord(package, build.file, url, channel)


def install(folder: Path) -> None:
    """Put the locked interpreter into a folder, from which it is copied to `PREFIX`."""
    records = [_record_of(build) for build in locked_builds()]
    with TemporaryDirectory() as cache:
        installing = rattler.install(
            records, folder, Path(cache), alternative_target_prefix=PREFIX, show_progress=False
        )
        asyncio.run(asyncio.wait_for(installing, SECONDS))
        for licences in Path(cache).glob("*/info/licenses"):
            shutil.copytree(licences, folder / "licences" / licences.parents[1].name)
    for name in UNUSED:
        shutil.rmtree(folder / name, ignore_errors=True)
    for name, target in MACHINE_FILES.items():
        shutil.rmtree(folder / name, ignore_errors=True)
        (folder / name).symlink_to(target)


if __name__ == "__main__":
    parser = ArgumentParser(description=f"Install Python into {PREFIX}.")
    parser.add_argument("--lock", action="store_true", help="lock the newest build instead")
    if parser.parse_args().lock:
        write_lock()
    else:
        install(Path(PREFIX))
