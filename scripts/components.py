"""Lists what the Debian package holds, from the lock files, in the CycloneDX format."""

import json
import re
import sys
import tomllib
from base64 import b64decode
from collections import defaultdict
from collections.abc import Iterable, Iterator
from importlib.metadata import PackageMetadata, distributions
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote

from packaging.licenses import InvalidLicenseExpression, canonicalize_license_expression
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from scripts.environment import VERSION
from scripts.interpreter import locked_builds

ROOT = Path(__file__).resolve().parents[1]


class Pin(NamedTuple):
    """One locked version of a Python package."""

    name: str
    version: str


def read_lock(name: str) -> list[str]:
    """Return the entries of a lock file, each on one line."""
    return (ROOT / "requirements" / name).read_text("utf-8").replace("\\\n", "").splitlines()


def locked() -> list[str]:
    """Return what the package installs on its own Python, and pip, which does that."""
    installer = [entry for entry in read_lock("build.txt") if entry.startswith("pip==")]
    python = {"python_version": VERSION, "python_full_version": f"{VERSION}.0"}
    entries = []
    for entry in read_lock("token.txt") + installer:
        text, _, hashes = entry.partition("--hash")
        wanted = Requirement(text)
        # pip would decide a marker for the Python that builds the package.
        if not wanted.marker or wanted.marker.evaluate(python):
            entries.append(f"{wanted.name}{wanted.specifier} --hash{hashes}")
    return entries


def pins(lock: Iterable[str]) -> list[Pin]:
    """Return a lock's versions, for every Python and system."""
    requirements = (Requirement(entry.partition("--hash")[0]) for entry in lock)
    return sorted({Pin(it.name, str(it.specifier).removeprefix("==")) for it in requirements})


def bill_of_materials(version: str, search_path: list[str]) -> dict[str, object]:
    """Return the CycloneDX document for a version of the program.

    The locks name no Python licences, so these come from the wheels or folders in `search_path`.
    """
    program = _component("generic", "nghitruong", version, _project()["license"])
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": program | {"type": "application"}},
        "components": [
            *_interpreter_components(),
            *_python_components(search_path),
            *_npm_components(),
        ],
    }


def _interpreter_components() -> Iterator[dict[str, object]]:
    """Yield Python and the libraries that come with it, such as OpenSSL and SQLite."""
    for build in locked_builds():
        hashes = [{"alg": "SHA-256", "content": build.sha256}]
        yield _component("conda", build.name, build.version, build.licence) | {"hashes": hashes}


def _python_components(search_path: list[str]) -> Iterator[dict[str, object]]:
    """Yield each locked version, with the hashes of all the files that the lock accepts for it."""
    licences = {
        Pin(canonicalize_name(found.name), found.version): _licence_in(found.metadata)
        for found in distributions(path=search_path)
    }
    digests: dict[Pin, set[str]] = defaultdict(set)
    for entry in locked():
        digests[pins([entry])[0]].update(re.findall(r"--hash=sha256:(\w+)", entry))
    for pin in sorted(digests):
        hashes = [{"alg": "SHA-256", "content": digest} for digest in sorted(digests[pin])]
        yield _component("pypi", *pin, licences.get(pin, "")) | {"hashes": hashes}


def _licence_in(metadata: PackageMetadata) -> str:
    """Return a package's licence, as SPDX if it gives one. `License` may hold the whole text."""
    fields = metadata.get_all("License-Expression") or metadata.get_all("License") or [""]
    stated: str = fields[0].strip().partition("\n")[0]
    classified = [
        classifier.rpartition(" :: ")[2]
        for classifier in metadata.get_all("Classifier") or ()
        if classifier.startswith("License :: ")
    ]
    return _spdx(stated) or ", ".join(classified) or stated


def _spdx(licence: str) -> str:
    """Return a licence as an SPDX expression, or "" if it is none."""
    try:
        return canonicalize_license_expression(licence)
    except InvalidLicenseExpression:
        return ""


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
    expression = _spdx(licence)
    stated = {"expression": expression} if expression else {"license": {"name": licence}}
    licences = {"licenses": [stated]} if licence else {}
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
    print(json.dumps(bill_of_materials(_project()["version"], sys.path), indent=1))
