"""Readers and reporters of the portal, each on a connection of their own."""

import asyncio
import io
import os
import re
import secrets
import time
from collections.abc import Callable
from functools import cache
from typing import NamedTuple

import uvloop
from PIL import Image

from bench.portal_proof import solved

READERS, REPORTERS, ANSWER_SECONDS = 32, 100, 60
WORK_BITS = 4  # checking a proof costs the same at any size; making it would fill this core
_LENGTH = re.compile(rb"content-length: (\d+)")
_PAGE = b"GET / HTTP/1.1\r\nhost: localhost\r\naccept-encoding: gzip\r\n\r\n"
_SEND = (
    b"POST /feedback/new HTTP/1.1\r\nhost: localhost\r\naccept: application/json\r\n"
    b"content-type: multipart/form-data; boundary=next-part\r\ncontent-length: %d\r\n\r\n%s"
)
_FIELD = b'--next-part\r\ncontent-disposition: form-data; name="%s"%s\r\n\r\n%s\r\n'


class Done(NamedTuple):
    taken: int = 0
    refused: int = 0
    seconds: float = 1.0


def visit(port: int, seconds: float, pages: float, reports: float) -> tuple[Done, Done]:
    """Ask for so many pages and send so many reports a second, as far as answers come."""
    _photo()

    async def both() -> tuple[Done, Done]:
        reading = _crowd(port, seconds, READERS, pages, lambda: _PAGE)
        return await asyncio.gather(reading, _crowd(port, seconds, REPORTERS, reports, _report))

    return uvloop.run(both())


async def _crowd(
    port: int, seconds: float, many: int, rate: float, request: Callable[[], bytes]
) -> Done:
    if not rate:
        return Done()
    began = time.monotonic()
    each = (
        _one(port, began + value / rate, began + seconds, many / rate, request)
        for value in range(many)
    )
    answers = [entry for element in await asyncio.gather(*each) for entry in element]
    return Done(sum(answers), answers.count(False), max(seconds, time.monotonic() - began))


async def _one(
    port: int, due: float, end: float, pause: float, request: Callable[[], bytes]
) -> list[bool]:
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    answers = []
    while max(due, now := time.monotonic()) < end:
        if due > now:
            await asyncio.sleep(due - now)
        due += pause
        writer.write(request())
        async with asyncio.timeout(ANSWER_SECONDS):
            head = await reader.readuntil(b"\r\n\r\n")
            await reader.readexactly(int(_LENGTH.findall(head)[0]))
        answers.append(head.startswith(b"HTTP/1.1 20"))
    writer.close()
    return answers


def _report() -> bytes:
    """No two photos are alike, or the store would keep one."""
    key = secrets.token_hex(16)
    mark = key.encode()
    fields = {b"key": mark, b"device": mark, b"proof": solved(key, WORK_BITS).encode()}
    fields |= {b"kind": b"road", b"lat": b"16.41", b"lon": b"107.3", b"commune": b"7"}
    fields |= {b"said": "Ổ gà lớn trước cổng trường".encode(), b"telephone": b"0912 345 678"}
    body = b"".join(_FIELD % (name, b"", value) for name, value in fields.items())
    photo = _photo()[:-2] + mark + _photo()[-2:]
    body += _FIELD % (b"photo", b'; filename="a.jpg"', photo) + b"--next-part--\r\n"
    return _SEND % (len(body), body)


@cache
def _photo() -> bytes:
    """Noise of this size makes about 180 KB, as a phone's shrunk photo has."""
    result = io.BytesIO()
    Image.frombytes("RGB", (640, 480), os.urandom(640 * 480 * 3)).save(result, "JPEG", quality=75)
    return result.getvalue()
