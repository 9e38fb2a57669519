"""Whole PCs for tests: this Debian or a clean one, each with its own systemd, disk and address.

What is typed there changes nothing here: it is written to memory. They hear each other and nobody
else.
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from uuid import uuid4

from tests.support.machine import require
from tests.support.servers import children, wait_until

ROOT = Path(__file__).parents[2]
PACKAGES = next(Path(one) for one in sys.path if one.endswith("site-packages"))
BOOT_SECONDS = 60.0
TOOL_SECONDS = 20
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
# As `deploy/install` would leave them in /opt/nghitruong.
FOUND = (
    "PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=/opt/source:/opt/packages LD_LIBRARY_PATH=/opt/python/lib"
)
COMMANDS = {"nghitruong": "-m nghitruong ", "python": ""}
SOURCES = "/usr/local/src/nghitruong"  # where docs/operate/install.md puts them


class Booted:
    """The systemd of a Debian in a folder, at work."""

    def __init__(self, root: Path, *options: str) -> None:
        name = f"nt-{uuid4().hex[:12]}"
        # Where this machine has no systemd to keep them apart, services of the same name on two
        # PCs would share one control group, and one PC would wait for the other's processes.
        alone = not Path("/run/systemd/system").is_dir()
        self._groups = [group / name for group in _our_groups()] if alone else []
        enter = "".join(f"mkdir {one}; echo $$ >{one}/cgroup.procs; " for one in self._groups)
        command = [
            "sh", "-ec", f'{enter}exec "$@"', "sh",
            "systemd-nspawn", "--quiet", "--register=no", *(["--keep-unit"] if alone else []),
            "--resolv-conf=off", "--timezone=off", "--link-journal=no", f"--machine={name}",
            f"--directory={root}", "--boot", *options,
        ]  # fmt: skip
        with (root.parent / "console").open("ab") as console:
            self._process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=console, stderr=console,
                start_new_session=True,
            )  # fmt: skip

    def first(self) -> int:
        """Return its systemd, or 0: what comes before that still sees this machine's files."""
        for process in children(self._process.pid):
            with suppress(OSError):  # it may end while we look
                if Path(f"/proc/{process}/comm").read_text() == "systemd\n":
                    return process
        return 0

    def has_systemd(self) -> bool:
        """Say whether it can be entered."""
        return self.first() != 0

    def cut(self) -> None:
        """End everything there at once."""
        if self._process.poll() is None:
            for process in children(self._process.pid):
                os.kill(process, signal.SIGKILL)
            self._process.wait(TOOL_SECONDS)
        for group in self._groups:
            for folder, _, _ in os.walk(group, topdown=False):
                with suppress(OSError):  # the kernel may not have let go of it yet
                    Path(folder).rmdir()


def _our_groups() -> list[Path]:
    """Return this process's control groups of the kinds by which systemd knows its services."""
    kinds = {"name=systemd": ("systemd",), "": ("unified", "")}
    lines = [line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines()]
    found = [
        Path("/sys/fs/cgroup", place, group.lstrip("/"))
        for _, kind, group in lines
        for place in kinds.get(kind, ())
    ]
    return [group for group in found if (group / "cgroup.procs").exists()]


class Hall:
    """The wire between the PCs, and the stick that is carried from one to the other."""

    def __init__(self) -> None:
        self.name = f"nt{os.getpid()}"
        self.folder = Path(tempfile.mkdtemp(prefix="nt-hall-"))
        self.stick = self.folder / "stick"
        self.stick.mkdir()
        tool("ip", "netns", "add", self.name)
        tool("ip", "-n", self.name, "link", "add", "name", "wire", "type", "bridge")
        tool("ip", "-n", self.name, "link", "set", "wire", "up")

    def close(self) -> None:
        """Take the wire down."""
        tool("ip", "netns", "delete", self.name)
        shutil.rmtree(self.folder, ignore_errors=True)


class PC:
    """One PC; its power can be cut."""

    def __init__(self, hall: Hall, name: str, address: str, below: tuple[Path, ...]) -> None:
        self._below = below
        self.typed = ""  # all that went well
        self.name, self.address, self._hall = name, address, hall
        self.folder = hall.folder / name
        self.root = self.folder / "root"
        self._net = f"{hall.name}{name}"
        self._booted: Booted | None = None

    def build(self) -> None:
        """Put it in its place, switched off."""
        self._make_disk()
        if not self._below:
            self._lend_programme()
        self._make_link()

    def start(self) -> None:
        """Switch it on, and wait until it can be typed at."""
        there = {sys.base_prefix: "/opt/python", ROOT: "/opt/source", PACKAGES: "/opt/packages"}
        binds = [f"--bind-ro={here}:{place}" for here, place in there.items()]
        self._booted = Booted(
            self.root, f"--network-namespace-path=/run/netns/{self._net}",
            f"--bind={self._hall.stick}:/media/usb",
            *([] if self._below else [*binds, "systemd.unit=basic.target"]),
        )  # fmt: skip
        wait_until(self._booted.has_systemd, BOOT_SECONDS)
        wait_until(
            lambda: self.run("systemctl is-active basic.target").returncode == 0, BOOT_SECONDS
        )

    def cut(self) -> None:
        """Pull its plug."""
        if self._booted is not None:
            self._booted.cut()

    def run(self, typed: str, seconds: float = 120) -> subprocess.CompletedProcess[str]:
        """Type something there as root, in the folder of the sources."""
        assert self._booted is not None
        first, sources = self._booted.first(), SOURCES if self._below else "/opt/source"
        shell = ["env", "-i", "HOME=/root", "LANG=C.UTF-8", "NGHITRUONG_LANGUAGE=en"]
        shell += [f"PATH={PATH}", "sh", "-ec", f"cd {sources}\n{typed}"]
        command = ["nsenter", f"--target={first}", "--all", *shell]
        return subprocess.run(
            command, capture_output=True, text=True, timeout=seconds, check=False,
            stdin=subprocess.DEVNULL,
        )  # fmt: skip

    def done(self, typed: str, seconds: float = 120) -> str:
        """Type what must go well there; return what it said."""
        told = self.run(typed, seconds)
        assert told.returncode == 0, f"{self.name}: {typed}\n{told.stdout}{told.stderr}"
        self.typed += typed
        return told.stdout

    def close(self) -> None:
        """Switch it off for good."""
        self.cut()
        for place in (self.root, self.folder):
            subprocess.run(["umount", "--lazy", str(place)], check=False, capture_output=True)
        subprocess.run(["ip", "netns", "delete", self._net], check=False, capture_output=True)

    def _make_disk(self) -> None:
        """Let it see the files below it, or this machine's, and write to memory."""
        self.folder.mkdir()
        tool("mount", "-t", "tmpfs", "tmpfs", str(self.folder))
        written, work = self.folder / "written", self.folder / "work"
        for folder in (self.root, written, work):
            folder.mkdir()
        below = ":".join(map(str, self._below)) or "/"
        layers = f"lowerdir={below},upperdir={written},workdir={work}"
        tool("mount", "-t", "overlay", "-o", layers, "overlay", str(self.root))
        (self.root / "etc/hostname").write_text(f"{self.name}\n")

    def _lend_programme(self) -> None:
        commands = self.root / "opt/nghitruong/bin"
        commands.mkdir(parents=True, exist_ok=True)
        for command, module in COMMANDS.items():
            python = f"exec /opt/python/bin/python3 {module}"
            (commands / command).write_text(f'#!/bin/sh\n{FOUND} {python}"$@"\n')
            (commands / command).chmod(0o755)

    def _make_link(self) -> None:
        tool("ip", "netns", "add", self._net)
        ours = f"link add name {self.name} type veth peer name eth0 netns {self._net}"
        tool("ip", "-n", self._hall.name, *ours.split())
        tool("ip", "-n", self._hall.name, "link", "set", "dev", self.name, "master", "wire", "up")
        tool("ip", "-n", self._net, "address", "add", f"{self.address}/24", "dev", "eth0")
        for device in ("lo", "eth0"):
            tool("ip", "-n", self._net, "link", "set", device, "up")


def tool(*command: str) -> None:
    """Run one of the system's tools, which must do what it is for."""
    told = subprocess.run(
        command, capture_output=True, text=True, timeout=TOOL_SECONDS, check=False
    )
    assert told.returncode == 0, f"{' '.join(command)}: {told.stderr}"


@contextmanager
def some_pcs(*addresses: str, below: tuple[Path, ...] = ()) -> Iterator[list[PC]]:
    """Give PCs with these addresses, or skip where nobody may build them."""
    require("containers", "network namespaces", "systemd-nspawn", "nsenter", "postgresql")
    hall = Hall()
    made: list[PC] = []
    try:
        for name, address in zip("abc", addresses, strict=False):
            made.append(PC(hall, name, address, below))
            made[-1].build()
            made[-1].start()
        yield made
    finally:
        for pc in made:
            pc.close()
        hall.close()


def typed_in(page: str, part: str) -> list[tuple[str, str]]:
    """Return what a part of a manual has typed, and the text before each."""
    text = (ROOT / "docs/operate" / page).read_text(encoding="utf-8")
    told = text.split(f"## {part}\n")[1].split("\n## ")[0].split("```\n")
    return list(zip(told[1::2], told[::2], strict=False))
