"""What a test needs from the machine, and the pytest plugin that lists what was skipped.

Write `@needs("mounts", "nginx")` on a test, or call `require("mounts")` in a fixture or helper.
Where the machine lacks one of them, the test is skipped; where `CI` is set, it fails.
A run of quick tests alone finds only the programs that `make test` can count on.

PYTEST_DONT_REWRITE: helpers import this module before pytest loads it as a plugin.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Callable, Generator
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

# Debian keeps nginx and others out of an ordinary user's PATH. Read once, since tests change it.
PATH = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
PROBE_SECONDS = 60
FILES_SHOWN = 3
SLOWER_MARKS = {"slow", "exhaustive", "long", "soak"}


class Need(NamedTuple):
    """`optional` is an input from outside the project, which CI may lack too."""

    description: str
    probe: Callable[[], object]
    optional: bool = False


def _succeeds(script: str) -> Callable[[], bool]:
    """Return a probe that runs a shell script in an empty folder."""

    def probe() -> bool:
        with tempfile.TemporaryDirectory(prefix="nt-probe-") as folder:
            done = subprocess.run(
                ["/bin/sh", "-ec", script],
                cwd=folder,
                env={"PATH": PATH},
                stdin=subprocess.DEVNULL,
                capture_output=True,
                timeout=PROBE_SECONDS,
            )
        return done.returncode == 0

    return probe


def _program(name: str) -> Need:
    return Need(f"the program {name}", lambda: shutil.which(name, path=PATH))


def _package(name: str, pattern: str) -> Need:
    return Need(f"the package {name}", lambda: any(Path("/usr").glob(pattern)))


def _variable(name: str, what: str) -> Need:
    return Need(f"{what} in {name} (optional)", lambda: os.environ.get(name), optional=True)


def _opens_a_terminal() -> bool:
    try:
        for end in os.openpty():
            os.close(end)
    except OSError:
        return False
    return True


def _has_an_address() -> bool:
    from hub.addresses import lan_addresses

    return bool(lan_addresses())


def _has_libreoffice() -> bool:
    from office.sessions.documents.pipeline.parts import CALC, FONTS, IMPRESS, MATH, WRITER, lacking

    return not lacking(WRITER, CALC, IMPRESS, MATH, FONTS)


_NETWORKS = """
ip netns add probe$$
trap 'ip netns delete probe$$' EXIT
ip -n probe$$ link add one type veth peer name other
"""
_CONTAINERS = """
test -w /sys/fs/cgroup/cgroup.procs || test -w /sys/fs/cgroup/systemd/cgroup.procs
mkdir disk
unshare --mount --pid --uts --ipc --fork sh -ec '
    mount -t tmpfs tmpfs disk; cd disk; mkdir upper work root
    mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work overlay root'
"""
_PROGRAMS = """
cc certutil chromium clamd debootstrap espeak-ng iptables janus java nft nginx nsenter openssl
pdffonts pdfsig pdftoppm pdftotext pulseaudio redis-server rsyslogd setpriv softhsm2-util
systemd-analyze systemd-nspawn turnserver firefox-esr WebKitWebDriver xvfb-run
"""
# Abilities are tried out: root in a container or a chroot lacks many of them.
NEEDS = {
    "root": Need("root", _succeeds("touch file; chown 1:1 file; setpriv --reuid=2 true")),
    "mounts": Need(
        "the right to mount", _succeeds("mkdir disk; mount -t tmpfs tmpfs disk; umount disk")
    ),
    "loop devices": Need(
        "loop devices",
        _succeeds("mkdir disk; mkfs.ext4 -q image 1M; mount -o loop image disk; umount disk"),
    ),
    "mount namespaces": Need("mount namespaces", _succeeds("unshare --mount true")),
    "network namespaces": Need("network namespaces and iproute2", _succeeds(_NETWORKS)),
    "user namespaces": Need(
        "user namespaces",
        _succeeds("unshare --mount --user --map-root-user mount -t tmpfs tmpfs ."),
    ),
    "tracing": Need(
        "strace, and the right to trace in a network namespace",
        _succeeds("unshare --net --mount-proc --pid --fork strace -f -o trace ip link set lo up"),
    ),
    "bubblewrap": Need(
        "user namespaces and bubblewrap",
        _succeeds("bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc --dev /dev true"),
    ),
    "containers": Need("the right to start containers", _succeeds(_CONTAINERS)),
    "terminal": Need("a pseudo-terminal", _opens_a_terminal),
    "address": Need("a network address other than loopback", _has_an_address),
    "libreoffice": Need("LibreOffice with the Liberation fonts", _has_libreoffice),
    "postgresql": _package("postgresql", "lib/postgresql/*/bin/postgres"),
    "libfaketime": _package("libfaketime", "lib/*/faketime/libfaketime.so.1"),
    "pdfbox": _package("libpdfbox2-java", "share/java/*preflight*.jar"),
    "tesseract": Need(
        "Tesseract with Vietnamese", _succeeds("tesseract --list-langs | grep -x vie")
    ),
    "liberation fonts": _package(
        "fonts-liberation2", "share/fonts/truetype/liberation*/LiberationSerif-Regular.ttf"
    ),
    "noto fonts": _package("fonts-noto-core", "share/fonts/truetype/noto/NotoSerif-Regular.ttf"),
    "speech recognition": Need(
        "Python 3.14 for speech recognition", lambda: sys.version_info < (3, 15), optional=True
    ),
    "VALIDATORS": _variable("VALIDATORS", "a folder of validators"),
    **{name: _program(name) for name in _PROGRAMS.split()},
}
# What `scripts/debian-packages quick` brings. Any other need makes a test `slow`.
QUICK_NEEDS = {
    "chromium", "redis-server", "postgresql", "openssl", "noto fonts", "liberation fonts",
    "pdffonts", "pdfsig", "pdftoppm", "pdftotext", "terminal", "address",
}  # fmt: skip
# Of a minimal Debian with git and make, what the quick tests and Chromium's launcher call.
BASIC_PROGRAMS = """
awk basename bash cat chmod cp cut date dirname env false find getconf git grep head id ln ls make
mkdir mktemp mv nice nproc prlimit ps readlink rm sed setpriv sh sha256sum sleep sort stat tail tar
touch tr true uname wc
"""
_refused: set[str] = set()  # to the running test


@cache
def has(name: str) -> bool:
    """Say whether the machine has something. Each process probes once, when first asked."""
    return bool(NEEDS[name].probe())


def require(*names: str) -> None:
    """Skip the running test, or fail it in CI, unless the machine has all of these."""
    for name in names:
        if name in _refused:
            pytest.fail(f"`make test` does not install {name}: mark the test slow", pytrace=False)
        if has(name):
            continue
        reason = f"needs {NEEDS[name].description}"
        if os.environ.get("CI", "") not in ("", "0", "false") and not NEEDS[name].optional:
            pytest.fail(f"{reason}, and CI may not skip it", pytrace=False)
        pytest.skip(reason)


def needs(*names: str) -> pytest.MarkDecorator:
    """Return a mark that calls `require` before any fixture of the test is set up."""
    if unknown := set(names) - set(NEEDS):
        raise ValueError(f"tests/support/machine.py has no probe for {sorted(unknown)}")
    return pytest.mark.skipif(False, reason="decided at setup", needs=names)


def pytest_configure(config: pytest.Config) -> None:
    os.environ["PATH"] = PATH
    if all(f"not {mark}" in config.option.markexpr for mark in SLOWER_MARKS):
        hide_other_programs(config)  # already from what the tests' modules look up on import


def pytest_collection_finish(session: pytest.Session) -> None:
    if os.environ["PATH"] == PATH and all(map(is_quick, session.items)):
        hide_other_programs(session.config)


def hide_other_programs(config: pytest.Config) -> None:
    """Leave on `PATH` only what a minimal Debian has after `make test` has installed its packages.

    This holds for a whole run, because tests share servers and what the product has looked up.
    """
    folder = Path(tempfile.mkdtemp(prefix="nt-programs-"))
    config.add_cleanup(lambda: shutil.rmtree(folder))
    for name in {*BASIC_PROGRAMS.split(), *QUICK_NEEDS.intersection(_PROGRAMS.split())}:
        if program := shutil.which(name, path=PATH):
            (folder / name).symlink_to(program)
    os.environ["PATH"] = str(folder)


def is_quick(item: pytest.Item) -> bool:
    marks = {mark.name for mark in item.iter_markers()}
    return item.nodeid.startswith("tests/") and not marks & SLOWER_MARKS


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    _refused.clear()
    if is_quick(item):
        _refused.update(name for name in NEEDS.keys() - QUICK_NEEDS if not NEEDS[name].optional)
    for mark in item.iter_markers("skipif"):
        require(*mark.kwargs.get("needs", ()))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.failed and "FileNotFoundError" in report.longreprtext and os.environ["PATH"] != PATH:
        advice = "Quick tests find few programs. If this one needs another, mark it slow."
        report.sections.append(("PATH", advice))
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """List all skips by reason. Reports are the source, since xdist's workers send them here."""
    skipped = defaultdict(list)
    for report in terminalreporter.stats.get("skipped", ()):
        reason = report.longrepr[2].removeprefix("Skipped: ")
        skipped[reason].append(report.nodeid.partition("::")[0])
    if skipped:
        terminalreporter.section("skipped on this machine")
    for reason, tests in sorted(skipped.items()):
        files = sorted(set(tests))
        more = f" and {len(files) - FILES_SHOWN} more" if len(files) > FILES_SHOWN else ""
        terminalreporter.line(f"{len(tests):4} {reason}: {', '.join(files[:FILES_SHOWN])}{more}")
