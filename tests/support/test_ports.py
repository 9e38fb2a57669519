"""No port is handed out twice."""

import socket
import subprocess
import sys

from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE
from tests.support.ports import _is_unused, free_port

FORKING = """
import os
from tests.support.ports import free_port
print(free_port(), flush=True)
if os.fork():
    os.wait()
print(*(free_port() for _ in range(20)))
"""


def test_other_processes_and_their_forks_get_other_ports():
    first = free_port(3)
    ours = {first, first + 1, first + 2, free_port()}
    theirs = subprocess.check_output([sys.executable, "-c", FORKING], cwd=ROOT, timeout=PATIENCE)
    assert len(ours | set(map(int, theirs.split()))) == 4 + 1 + 20 + 20


def test_a_port_in_use_for_udp_is_passed_over():
    with socket.socket(type=socket.SOCK_DGRAM) as taken:
        taken.bind(("127.0.0.1", port := free_port()))
        assert not _is_unused(port)
    assert _is_unused(port)
