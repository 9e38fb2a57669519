"""A simulated access point that delays, rations and drops IP packets, under real TCP.

The calling thread moves into a network namespace of its own, so nothing leaves this machine. There,
a packet to a neighbour comes back from it: swapping the two addresses keeps the checksums.
"""

import ctypes
import fcntl
import os
import random
import select
import struct
import subprocess
from collections import deque
from threading import Event, Thread
from time import monotonic
from typing import NamedTuple

from bench.rounds import Unable

NETWORK = "198.51.100"  # reserved for examples
CLONE_NEWNET, TUNSETIFF, TUN_WITHOUT_HEADER = 0x40000000, 0x400454CA, 0x1001
QUEUE_SECONDS, LEAST_QUEUE_BYTES = 0.25, 32_000


class Line(NamedTuple):
    """All devices and both directions share the rate and one queue. `loss` applies each way."""

    bits_a_second: int
    round_trip: float
    loss: float = 0.0


class AccessPoint:
    def __init__(self, line: Line) -> None:
        if ctypes.CDLL(None).unshare(CLONE_NEWNET):
            raise Unable("This benchmark needs root, for a network namespace.")
        self.line = line
        self.away = False
        self.carried_bytes = 0
        self._device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(self._device, TUNSETIFF, struct.pack("16sH22x", b"wifi", TUN_WITHOUT_HEADER))
        for command in (
            "link set lo up",
            f"address add {NETWORK}.1/32 dev wifi",
            "link set wifi up",
            f"route add {NETWORK}.0/24 dev wifi congctl cubic",  # the default of Debian and tablets
        ):
            subprocess.run(["ip", *command.split()], check=True, timeout=10)
        self._closing = Event()
        self._thread = Thread(target=self._carry)
        self._thread.start()

    def close(self) -> None:
        self._closing.set()
        self._thread.join(10)
        os.close(self._device)

    def _carry(self) -> None:
        under_way = deque[tuple[float, bytes]]()
        chance, busy_until = random.Random(1), 0.0
        while not self._closing.is_set():
            while under_way and under_way[0][0] <= monotonic():
                os.write(self._device, under_way.popleft()[1])
            wait = max(0.0, under_way[0][0] - monotonic()) if under_way else 0.1
            if not select.select([self._device], [], [], wait)[0]:
                continue
            packet, now = os.read(self._device, 2048), monotonic()
            rate = self.line.bits_a_second / 8
            is_full = busy_until - now > max(QUEUE_SECONDS, LEAST_QUEUE_BYTES / rate)
            if self.away or is_full or packet[0] >> 4 != 4:
                continue
            busy_until = max(now, busy_until) + len(packet) / rate
            self.carried_bytes += len(packet)
            if chance.random() >= self.line.loss:
                turned = packet[:12] + packet[16:20] + packet[12:16] + packet[20:]
                under_way.append((busy_until + self.line.round_trip / 2, turned))
