"""The store in a bucket of any server that speaks S3."""

from __future__ import annotations

import errno
import logging
from contextlib import contextmanager
from datetime import timedelta
from functools import cache
from typing import IO, TYPE_CHECKING, Any

from obstore.exceptions import BaseError
from obstore.store import S3Store

from office.kit.files.store import CHUNK, BucketAway

if TYPE_CHECKING:
    from collections.abc import Iterator

log = logging.getLogger(__name__)


@cache
def open_bucket(endpoint: str, bucket: str, region: str, key: str, secret: str) -> BucketStore:
    """Return the store, whose connections are kept for the life of the process."""
    if not (endpoint and key and secret):
        # The client would turn to Amazon, and to a cloud's metadata address for keys.
        raise ValueError("an S3 store needs its endpoint and both keys")
    # A variable of this name, set for some other program, would win over `endpoint`.
    pinned: Any = {"aws_endpoint_url_s3": endpoint.rstrip("/")}
    client = S3Store(
        bucket,
        config=pinned,
        endpoint=endpoint.rstrip("/"),
        region=region,
        access_key_id=key,
        secret_access_key=secret,
        virtual_hosted_style_request=False,
        client_options={"allow_http": True, "connect_timeout": "2s", "timeout": "20s"},
        retry_config={"max_retries": 1, "retry_timeout": timedelta(seconds=3)},
    )
    return BucketStore(client)


class BucketStore:
    def __init__(self, client: S3Store) -> None:
        self._client = client

    def put(self, key: str, content: IO[bytes]) -> None:
        with _os_errors(FileNotFoundError):  # what is not found here is the bucket
            self._client.put(key, content, max_concurrency=2)

    def read(self, key: str) -> Iterator[bytes]:
        """A request for each piece: the timeout holds however slowly the reader reads."""
        with _os_errors():
            size = self._client.head(key)["size"]
            for start in range(0, size, CHUNK):
                yield bytes(self._client.get_range(key, start=start, end=min(size, start + CHUNK)))

    def delete(self, key: str) -> None:
        with _os_errors():
            self._client.delete(key)

    def older(self, folder: str, than: float) -> Iterator[str]:
        with _os_errors(FileNotFoundError):
            for batch in self._client.list(folder):
                yield from (one["path"] for one in batch if one["last_modified"].timestamp() < than)


@contextmanager
def _os_errors(*also: type[Exception]) -> Iterator[None]:
    failures: tuple[type[Exception], ...] = (BaseError, *also)
    try:
        yield
    except failures as failure:
        log.warning("the S3 store failed: %s", type(failure).__name__)
        raise BucketAway(errno.EIO, type(failure).__name__) from failure
