"""Store files in a bucket on an S3-compatible server."""

import errno
import logging
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from functools import cache, partial
from os import SEEK_END
from typing import IO, Any

from obstore.exceptions import BaseError
from obstore.store import S3Store

from office.kit.files.store import CHUNK_SIZE, BucketUnavailable

READ_TIMEOUT = "20s"  # without a byte from the server
REQUEST_TIMEOUT = "360s"  # for one request: S3's smallest part, 5 MiB, at 128 kbit/s
SMALL_FILE_BYTES = 128 << 10  # bytes that such a link sends well within READ_TIMEOUT
log = logging.getLogger(__name__)


@cache
def open_bucket(endpoint: str, bucket: str, region: str, key: str, secret: str) -> BucketStore:
    """Return the store, whose connections are kept for the life of the process."""
    if not (endpoint and key and secret):
        # Otherwise the client would contact Amazon, and ask the cloud metadata service for keys.
        raise ValueError("an S3 store needs its endpoint and both keys")
    # An environment variable of this name, set for another program, would override `endpoint`.
    config: Any = {"aws_endpoint_url_s3": endpoint.rstrip("/")}
    connect = partial(
        S3Store,
        bucket,
        config=config,
        endpoint=endpoint.rstrip("/"),
        region=region,
        access_key_id=key,
        secret_access_key=secret,
        disable_bulk_delete=True,  # some compatible stores refuse it, and we delete one at a time
        virtual_hosted_style_request=False,
        retry_config={"max_retries": 1, "retry_timeout": timedelta(seconds=3)},
    )
    options: Any = {"allow_http": True, "connect_timeout": "2s", "timeout": REQUEST_TIMEOUT}
    # A server is silent while it receives, so large uploads need a client without a read timeout.
    client = connect(client_options=options | {"read_timeout": READ_TIMEOUT})
    return BucketStore(client, uploader=connect(client_options=options))


class BucketStore:
    """A store in an S3 bucket. `uploader` sends large files, and has no read timeout."""

    def __init__(self, client: S3Store, uploader: S3Store) -> None:
        self._client = client
        self._uploader = uploader

    def put(self, key: str, content: IO[bytes]) -> None:
        start = content.tell()
        large = content.seek(0, SEEK_END) - start > SMALL_FILE_BYTES
        content.seek(start)
        with _os_errors(FileNotFoundError):  # here it means that the bucket is missing
            if large:
                with suppress(FileNotFoundError):
                    self._client.head(key)  # notices a hung server in seconds, not minutes
            (self._uploader if large else self._client).put(key, content, max_concurrency=1)

    def read(self, key: str) -> Iterator[bytes]:
        """Yield a file in chunks.

        Each is requested separately, so that a slow consumer cannot cause a timeout.
        """
        with _os_errors():
            size = self._client.head(key)["size"]
            for start in range(0, size, CHUNK_SIZE):
                yield bytes(
                    self._client.get_range(key, start=start, end=min(size, start + CHUNK_SIZE))
                )

    def delete(self, key: str) -> None:
        with _os_errors():
            self._client.delete(key)

    def older(self, folder: str, timestamp: float) -> Iterator[str]:
        with _os_errors(FileNotFoundError):
            for batch in self._client.list(folder):
                yield from (
                    item["path"] for item in batch if item["last_modified"].timestamp() < timestamp
                )


@contextmanager
def _os_errors(*extra_types: type[Exception]) -> Iterator[None]:
    error_types: tuple[type[Exception], ...] = (BaseError, *extra_types)
    try:
        yield
    except error_types as error:
        log.warning("the S3 store failed: %s", type(error).__name__)
        raise BucketUnavailable(errno.EIO, type(error).__name__) from error
