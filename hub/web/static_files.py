"""Serve scripts, styles and fonts so that each crosses a slow line once, and compressed."""

import asyncio
import gzip
import os
import re
from functools import cache, cached_property, lru_cache
from hashlib import sha256
from pathlib import Path

from starlette.concurrency import run_in_threadpool
from starlette.datastructures import Headers
from starlette.responses import FileResponse, Response
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

CACHE_FOREVER = "public, max-age=31536000, immutable"
_NOT_REFUSED = r"(?!\s*;\s*q=0(?!\.\d*[1-9]))"


def accepts_encoding(header: str, encoding: str) -> bool:
    """Return whether an `Accept-Encoding` header allows an encoding."""
    return re.search(rf"\b{encoding}\b{_NOT_REFUSED}", header) is not None


@cache
def content_hash(file: Path) -> str:
    """Return the query that makes a file's URL change with its content."""
    return sha256(file.read_bytes()).hexdigest()[:12]


class CachedFiles(StaticFiles):
    """Browsers keep a file whose URL names its content, and ask whether any other has changed."""

    @cached_property
    def _compressing(self) -> asyncio.Lock:
        return asyncio.Lock()

    def is_versioned(self, file: Path, query: str) -> bool:
        # The bundler puts a hash into each font's name.
        return file.suffix == ".woff2" or (query != "" and query == content_hash(file))

    def file_response(
        self,
        full_path: str | os.PathLike[str],
        stat_result: os.stat_result,
        scope: Scope,
        status_code: int = 200,
    ) -> Response:
        response = super().file_response(full_path, stat_result, scope, status_code)
        is_versioned = self.is_versioned(Path(full_path), scope["query_string"].decode("latin-1"))
        response.headers["Cache-Control"] = CACHE_FOREVER if is_versioned else "no-cache"
        return response

    async def get_response(self, path: str, scope: Scope) -> Response:
        response = await super().get_response(path, scope)
        if not (path.endswith((".js", ".css")) and isinstance(response, FileResponse)):
            return response
        response.headers["Vary"] = "Accept-Encoding"
        asked = Headers(scope=scope)
        accepted = asked.get("accept-encoding", "")
        if "range" in asked or not accepts_encoding(accepted, "gzip"):
            return response
        etag, brotli = response.headers["etag"], accepts_encoding(accepted, "br")
        async with self._compressing:  # a whole hall asks at once
            encoding, content = await run_in_threadpool(
                _compressed, str(response.path), etag, brotli
            )
        kept = {name: response.headers[name] for name in ("cache-control", "content-type", "vary")}
        return Response(content, headers=kept | {"content-encoding": encoding, "etag": f"W/{etag}"})


@lru_cache(maxsize=160)
def _compressed(file: str, _version: str, brotli: bool) -> tuple[str, bytes]:
    """Return an encoding and the file in it. Brotli is there only if the build has made it."""
    if brotli and (built := Path(f"{file}.br")).is_file():
        return "br", built.read_bytes()
    return "gzip", gzip.compress(Path(file).read_bytes(), 6, mtime=0)
