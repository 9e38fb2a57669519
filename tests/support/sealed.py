"""Runs a command in a network without a way out, and lists its attempts to leave.

strace sees the system calls of every child and native library, also of those that fail.
"""

import re
import socket
import subprocess
from ipaddress import ip_address
from pathlib import Path

from tests.support.machine import PATH

# Both are reserved for examples, and exist only inside the namespace.
OWN_ADDRESS = "198.51.100.1"
STAND_IN = "192.0.2.1"  # plays the outside, and is the name server
# /run hides the sockets of name services, which would ask from outside the namespace.
# When the first process of the PID namespace ends, all others do.
SEAL = f"""
ip link set lo up
ip address add {OWN_ADDRESS}/32 dev lo
ip route add local {STAND_IN}/32 dev lo
mount --bind "$HOME/hosts" /etc/hosts
mount --bind "$HOME/resolv.conf" /etc/resolv.conf
resolver=$(readlink -f /etc/resolv.conf)
mount -t tmpfs tmpfs /run
case $resolver in /run/*) install -D "$HOME/resolv.conf" "$resolver" ;; esac
exec strace --follow-forks --seccomp-bpf --quiet=all --signal=none --output="$HOME/trace" \
    --string-limit=64 --trace=connect,sendto,sendmsg,sendmmsg "$@"
"""
DESTINATION = re.compile(r'sin6?_port=htons\((\d+)\), [^"]*"([0-9a-f.:]+)"')


def run_sealed(home: Path, command: list[str], seconds: float) -> set[tuple[str, int]]:
    """Run a command that must succeed, and return the outside addresses and ports that it tried.

    It inherits no environment, because a proxy on the loopback would hide its attempts.
    """
    (home / "hosts").write_text(f"127.0.0.1 localhost {socket.gethostname()}\n")
    (home / "resolv.conf").write_text(f"nameserver {STAND_IN}\n")
    unshare = ["unshare", "--net", "--mount-proc", "--pid", "--kill-child"]
    subprocess.run(
        [*unshare, "sh", "-ec", SEAL, "sh", *command],
        cwd=Path(__file__).parents[2],
        env={"PATH": PATH, "HOME": str(home), "PYTHONUTF8": "1"},
        check=True,
        timeout=seconds,
    )
    tried = DESTINATION.findall((home / "trace").read_text(errors="replace"))
    return {(host, int(port)) for port, host in tried if port == "53" or not _is_own(host)}


def _is_own(host: str) -> bool:
    address = ip_address(host.removeprefix("::ffff:"))
    return address.is_loopback or address.is_unspecified or str(address) == OWN_ADDRESS
