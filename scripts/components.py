"""Lists what the Debian package holds, from the lock files, in the CycloneDX format."""

from __future__ import annotations

import json
import tomllib
from base64 import b64decode
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote

from packaging.requirements import Requirement

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

ROOT = Path(__file__).resolve().parents[1]


class Pin(NamedTuple):
    """One locked version of a Python package."""

    name: str
    version: str


def read_lock(name: str) -> list[str]:
    """Return the entries of a lock file, each on one line."""
    return (ROOT / "requirements" / name).read_text("utf-8").replace("\\\n", "").splitlines()


def locked() -> list[str]:
    """Return what the package installs. It brings pip, which a desktop's Python lacks."""
    installer = [entry for entry in read_lock("dev.txt") if entry.startswith("pip==")]
    return read_lock("token.txt") + installer


def pins(lock: Iterable[str]) -> list[Pin]:
    """Return a lock's versions, for every Python and system."""
    requirements = (Requirement(entry.partition("--hash")[0]) for entry in lock)
    return sorted({Pin(it.name, str(it.specifier).removeprefix("==")) for it in requirements})


def bill_of_materials(version: str) -> dict[str, object]:
    """Return the CycloneDX document for a version of the program."""
    program = _component("generic", "nghitruong", version, _project()["license"])
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": program | {"type": "application"}},
        "components": [*(_component("pypi", *pin) for pin in pins(locked())), *_npm_components()],
    }


def _npm_components() -> Iterator[dict[str, object]]:
    """Yield the bundler's inputs, and not the optional binaries of the bundler itself."""
    lock = json.loads((ROOT / "package-lock.json").read_text("utf-8"))
    packages = {
        (path.rpartition("node_modules/")[2], package["version"]): package
        for path, package in lock["packages"].items()
        if path and not (package.get("dev") or package.get("optional"))
    }
    for (name, version), package in packages.items():
        algorithm, _, digest = package["integrity"].partition("-")
        checksum = {"alg": algorithm.replace("sha", "SHA-"), "content": b64decode(digest).hex()}
        yield _component("npm", name, version, package.get("license", "")) | {"hashes": [checksum]}


def _component(registry: str, name: str, version: str, licence: str = "") -> dict[str, object]:
    url = f"pkg:{registry}/{quote(name)}@{quote(version)}"
    licences = {"licenses": [{"expression": licence}]} if licence else {}
    return {
        "type": "library",
        "bom-ref": url,
        "name": name,
        "version": version,
        "purl": url,
        **licences,
    }


def _project() -> dict[str, str]:
    project: dict[str, str] = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    return project


if __name__ == "__main__":
    print(json.dumps(bill_of_materials(_project()["version"]), indent=1))
