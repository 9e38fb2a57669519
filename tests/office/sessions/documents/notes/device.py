"""A tablet's side of the exchange, without a browser."""

import io
import json
import secrets
from typing import Any

import docx
import httpx
from PIL import Image

from tests.hub.web.guests import Guest

QUESTION = "Hỏi: hộ thuê đất thì xã xác nhận bằng gì?"
QUOTE = "hỗ trợ 10.000.000 đồng/ha"


def dark_parts(document: Any) -> list[tuple[bool, ...]]:
    """Say of each picture whether something stands in its left margin, and right of that."""
    parts = document.part.package.image_parts
    strips = [Image.open(io.BytesIO(part.blob)).convert("L") for part in parts]
    halves = [(one.crop((0, 0, 30, one.height)), one.crop((60, 0, *one.size))) for one in strips]
    return [tuple(half.getextrema()[0] < 128 for half in both) for both in halves]


class Device:
    def __init__(self, guest: Guest) -> None:
        self.browser, self.writer, self.step = guest.browser, secrets.token_hex(4), 0
        self.shelf = self.browser.get("/shelf").json()

    def edit(self, version: int, id: str = "", base: str = "", **note: Any) -> dict[str, Any]:
        self.step += 1
        whole = {"kind": "highlight", "page": 2, "y": 300, "text": QUESTION, "quote": QUOTE} | note
        stamp = {"writer": self.writer, "step": self.step, "base": base}
        return {"id": id or secrets.token_hex(8), "version": version, **stamp, "note": whole}

    def post(self, exchange: str) -> httpx.Response:
        fields = {"token": self.shelf["token"], "exchange": exchange}
        return self.browser.post("/shelf/notes", files={k: (None, v) for k, v in fields.items()})

    def send(self, *edits: object, **more: object) -> httpx.Response:
        own = {"person": self.shelf["person"], "session": 1, "edits": edits}
        return self.post(json.dumps(own | more))

    def save(self, *edits: object) -> list[str | None]:
        return self.send(*edits).json()["refused"]

    def texts(self, **more: object) -> list[str]:
        found = self.send(**more).json()["versions"]
        return sorted(one["saved"]["note"]["text"] for each in found for one in each["newer"])

    def word_file(self, query: str = "") -> Any:
        return docx.Document(io.BytesIO(self.browser.get(f"/shelf/notes/export{query}").content))

    def exported(self, query: str = "") -> list[str]:
        return [one.text for one in self.word_file(query).paragraphs if one.text]
