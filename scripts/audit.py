"""Checks the lock files against known vulnerabilities, with pip-audit and npm audit.

The status is 0 if none is known, 1 if one is, and 2 if a database could not be asked.
"""

import json
import subprocess
import sys
from argparse import ArgumentParser
from collections import defaultdict
from collections.abc import Iterator
from itertools import zip_longest
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatch_build import _npm
from scripts.components import ROOT, Pin, pins, read_lock

SECONDS = 900
CLEAN, VULNERABLE, UNCHECKED = 0, 1, 2


class Unchecked(Exception):
    """A tool gave no report. The argument says why."""


def python_findings(osv_url: str | None) -> Iterator[str]:
    """Yield a line for each known vulnerability of a version in `requirements/`."""
    command = [sys.executable, "-m", "pip_audit", "--format=json", "--progress-spinner=off"]
    command += ["--no-deps", "--disable-pip", "--strict", "--vulnerability-service=osv"]
    command += [f"--osv-url={osv_url}"] if osv_url else []
    with TemporaryDirectory() as folder:
        wanted = Path(folder, "pins.txt")
        for batch in _batches():
            wanted.write_text("".join(f"{name}=={version}\n" for name, version in batch), "utf-8")
            arguments = [f"--cache-dir={folder}/cache", f"--requirement={wanted}"]
            for package in _report([*command, *arguments], "dependencies"):
                yield from _describe(package)


def _describe(package: dict[str, Any]) -> Iterator[str]:
    for flaw in package["vulns"]:
        fixed = ", ".join(flaw["fix_versions"]) or "no version"
        yield f"{package['name']} {package['version']}: {flaw['id']}, fixed in {fixed}"


def npm_findings() -> Iterator[str]:
    """Yield a line for each known vulnerability of a version in `package-lock.json`."""
    command = [str(ROOT / "scripts/node"), _npm(), "audit", "--json", "--package-lock-only"]
    # Offline, npm would report that all is well.
    for name, package in _report([*command, "--offline=false"], "vulnerabilities").items():
        for flaw in package["via"]:
            if isinstance(flaw, dict):  # a name stands for a dependency, which has its own entry
                yield f"{name} {flaw['range']}: {flaw['title']} ({flaw['severity']}) {flaw['url']}"


def _batches() -> list[list[Pin]]:
    """Return all locked versions, split because pip-audit takes one of a package at a time."""
    locks = (ROOT / "requirements").glob("*.txt")
    versions = defaultdict(list)
    for pin in pins(entry for lock in locks for entry in read_lock(lock.name)):
        versions[pin.name].append(pin)
    return [list(filter(None, batch)) for batch in zip_longest(*versions.values())]


def _report(command: list[str], key: str) -> Any:
    """Return a part of a tool's report. Its status is 1 both for a finding and for a failure."""
    try:
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=SECONDS)
    except subprocess.TimeoutExpired:
        raise Unchecked(f"no answer in {SECONDS} seconds") from None
    try:
        return json.loads(done.stdout)[key]
    except ValueError, KeyError:
        raise Unchecked("\n".join(done.stderr.strip().splitlines()[-2:])) from None


def _print_findings(name: str, findings: Iterator[str]) -> int:
    status = CLEAN
    try:
        for line in findings:
            status = VULNERABLE
            print(f"{name}: {line}")
    except Unchecked as error:
        print(f"{name}: NOT CHECKED. No vulnerability database gave an answer.\n{error}")
        return UNCHECKED
    if status == CLEAN:
        print(f"{name}: no known vulnerability.")
    return status


def main() -> int:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--osv-url", help="the query address of a mirror of the OSV database")
    python = python_findings(parser.parse_args().osv_url)
    return max(_print_findings("Python", python), _print_findings("npm", npm_findings()))


if __name__ == "__main__":
    sys.exit(main())
