"""A clean Debian in a folder, and machines that begin as one: apart from this one in all but name.

A machine has systemd, mounts and a network of its own, on which there is nobody else. Only a
command that brings packages sees this machine's network, to reach the registries as it does.
"""

import os
import re
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple, Self

from tests.support.browsing import ROOT
from tests.support.machine import require
from tests.support.pcs import BOOT_SECONDS, PATH, Booted, tool
from tests.support.runtimes import python_downloads
from tests.support.servers import wait_until

RELEASE = "bookworm"
PERSON = "thuky"  # an ordinary user, who may use sudo
SOURCES = "/srv/nghitruong.git"
CERTIFICATES = re.compile(r"CERT|CA_BUNDLE|CA_INFO|CAINFO")
FROM_HERE = (
    *("etc/pip.conf", "etc/xdg/pip", "etc/ssl/certs", "etc/resolv.conf"),
    "usr/local/share/ca-certificates",
)
LONGEST = 1200.0  # seconds for one command, on a busy machine
TERMINAL = "terminal"  # where what a command prints is kept
# What a command leaves to the next: the folder it ended in and the variables it set.
TYPED = """
cd "$(cat ~/.folder 2>/dev/null || echo ~)"
. ~/.variables 2>/dev/null
{command}
status=$?
pwd >~/.folder
declare -p >~/.variables
exit $status
"""


class Done(NamedTuple):
    """What came of a command."""

    status: int
    told: str


def bootstrap(folder: Path) -> Path:
    """Make a clean Debian from the mirror that this machine uses."""
    require("debootstrap", "containers", "systemd-nspawn")
    asked = ["apt-get", "indextargets", "--format", "$(REPO_URI)", f"Codename: {RELEASE}"]
    mirrors = subprocess.run(asked, capture_output=True, text=True, timeout=60, check=True).stdout
    command = [
        "debootstrap",
        "--variant=minbase",
        "--include=sudo,systemd-sysv",
        RELEASE,
        str(folder),
    ]
    subprocess.run(
        [*command, *mirrors.split()[:1]], stdout=subprocess.DEVNULL, check=True, timeout=LONGEST
    )
    _settle(folder)
    return folder


def _settle(debian: Path) -> None:
    """Let it reach the registries as this machine does, and let in one person."""
    for name in FROM_HERE:
        here, there = Path("/") / name, debian / name
        if here.is_dir():
            shutil.copytree(here, there, dirs_exist_ok=True)
        elif here.exists():
            shutil.copy(here, there)
    for file in Path("/etc/apt/apt.conf.d").iterdir():
        if "Acquire::" in file.read_text(encoding="utf-8"):
            shutil.copy(file, debian / "etc/apt/apt.conf.d")
    # Whoever installs says yes, and no disk here has to outlast a power cut.
    (debian / "etc/apt/apt.conf.d/90yes").write_text('APT::Get::Assume-Yes "true";\n')
    (debian / "etc/dpkg/dpkg.cfg.d/quick").write_text("force-unsafe-io\n")
    (debian / "etc/hostname").write_text("hoi-truong\n")
    (debian / "etc/hosts").write_text("127.0.0.1 localhost hoi-truong\n::1 localhost\n")
    (debian / "etc/sudoers.d/person").write_text(f"{PERSON} ALL=(ALL) NOPASSWD: ALL\n")
    add = ["chroot", str(debian), "useradd", "--create-home", "--shell", "/bin/bash", PERSON]
    subprocess.run(add, check=True, timeout=60)
    subprocess.run(["chroot", str(debian), "apt-get", "update", "-qq"], check=True, timeout=LONGEST)
    _bring_sources(debian)
    _offer_python(debian)


def _offer_python(debian: Path) -> None:
    """Let uv fetch a Python from a folder, because a test machine may reach only registries."""
    downloads = python_downloads(debian / "srv/pythons", "/srv/pythons")
    shutil.rmtree(debian / "srv/pythons/python")
    (debian / "etc/profile.d/uv.sh").write_text(
        f"export UV_PYTHON_DOWNLOADS_JSON_URL={downloads}\n"
    )


def _bring_sources(debian: Path) -> None:
    """Put a repository with the sources as they are now where somebody can clone them."""
    # `git stash create` fails if files only have new times, as in a copied checkout.
    subprocess.run(["git", "update-index", "-q", "--refresh"], cwd=ROOT, check=True, timeout=60)
    stashed = subprocess.run(
        ["git", "stash", "create"], cwd=ROOT, capture_output=True, text=True, check=True, timeout=60
    ).stdout.strip()
    repository = debian / SOURCES.lstrip("/")
    for command in (
        ["git", "init", "--quiet", "--bare", "--initial-branch=main", str(repository)],
        ["git", "push", "--quiet", str(repository), f"{stashed or 'HEAD'}:refs/heads/main"],
    ):
        subprocess.run(command, cwd=ROOT, check=True, timeout=60)
    (debian / "etc/gitconfig").write_text("[safe]\n\tdirectory = *\n")


class Machine:
    """A machine that begins as what lies `below`; what is done there stays in its own layer."""

    def __init__(
        self, folder: Path, *below: Path, options: tuple[str, ...] = ("--private-network",)
    ) -> None:
        self._options = options
        self.folder = folder
        self.below = below
        self.layers = (folder / "own", *below)
        for name in ("own", "work", "root"):
            (folder / name).mkdir(parents=True)

    def __enter__(self) -> Self:
        below, root = ":".join(map(str, self.below)), self.folder / "root"
        layers = f"lowerdir={below},upperdir={self.folder}/own,workdir={self.folder}/work"
        with ExitStack() as stack:
            tool("mount", "-t", "overlay", "-o", layers, "overlay", str(root))
            stack.callback(tool, "umount", "--lazy", str(root))
            self._booted = Booted(root, *self._options)
            stack.callback(self._booted.cut)
            wait_until(self._booted.has_systemd, BOOT_SECONDS)
            up = "systemctl is-active multi-user.target"
            wait_until(lambda: self.type(up, "root").status == 0, BOOT_SECONDS)
            self._ending = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._ending.close()

    def plug_in(self, address: str) -> None:
        """Give it a network card with an address; the cable leads nowhere."""
        inside = ("nsenter", "--target", str(self._booted.first()), "--net", "ip")
        tool(*inside, "link", "add", "hall", "type", "veth", "peer", "name", "nowhere")
        tool(*inside, "address", "add", f"{address}/32", "dev", "hall")
        for end in ("hall", "nowhere"):
            tool(*inside, "link", "set", end, "up")

    def type(self, command: str, user: str, *, online: bool = False, log: str = TERMINAL) -> Done:
        """Type a command and wait until it has ended."""
        typed = self.start(command, user, online=online, log=log)
        return Done(typed.wait(LONGEST), self.told(log))

    def start(
        self, command: str, user: str, *, online: bool = False, log: str = TERMINAL
    ) -> subprocess.Popen[bytes]:
        """Type a command and leave it alone."""
        spaces = ["--mount", "--pid", "--ipc", "--uts", "--cgroup", *([] if online else ["--net"])]
        known = {name: value for name, value in os.environ.items() if CERTIFICATES.search(name)}
        known |= {"LANG": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}
        with (self.folder / log).open("wb") as told:
            return subprocess.Popen(
                ["env", "--default-signal",  # Ctrl-C works though the tests run in the background
                 "nsenter", "--target", str(self._booted.first()), *spaces,
                 "runuser", "--login", user, "--whitelist-environment", ",".join(known),
                 "--session-command", TYPED.format(command=command)],
                env=known | {"PATH": PATH}, stdin=subprocess.DEVNULL, stdout=told, stderr=told,
                start_new_session=True,
            )  # fmt: skip

    def told(self, log: str = TERMINAL) -> str:
        """Return what the last command has printed so far."""
        return (self.folder / log).read_text(encoding="utf-8", errors="replace")
