"""The HTTP client for outside services. It blocks, so call it from a page's or a job's thread.

It never retries and follows no redirect. `request` and `stream` fail with a `ServiceError`.
"""

import logging
import socket
import ssl
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from functools import cache
from io import BytesIO
from time import monotonic
from typing import IO, Any, overload
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

import httpx2
import msgspec

from hub.addresses import LOOPBACK
from office.kit.connections.errors import ServiceError
from office.kit.connections.tls import certificate_fault, tls_context

CONNECT_SECONDS = 10.0
TIMEOUT = 30.0
LIMIT = 1 << 20

for _name in ("httpx2", "httpcore2"):  # they log URLs and headers, which may hold secrets
    logging.getLogger(_name).setLevel(logging.WARNING)


class Reply(msgspec.Struct, frozen=True):
    """A complete response of any status but a redirect."""

    status: int
    headers: httpx2.Headers
    content: bytes  # empty if it was written to `into`
    secrets: tuple[str, ...] = ()

    def __repr__(self) -> str:
        return f"<Reply {self.status}>"

    @property
    def is_html(self) -> bool:
        """Whether this is a web page. Some services call their JSON `text/html`."""
        start = self.content[:200].lstrip(b"\xef\xbb\xbf \t\r\n").lower()
        if "html" in self.headers.get("content-type", ""):
            return start.startswith(b"<")
        return start.startswith((b"<!doctype html", b"<html"))

    def check(self) -> Reply:
        """Return the reply if its status is 2xx and it is not a web page, or raise ServiceError."""
        if self.is_html:
            raise self._unusable("connections.web_page")
        if self.status < 300:
            return self
        answer = self.content.decode(errors="replace")
        if self.status in (401, 403):
            raise self.error("connections.denied", answer)
        if self.status >= 500 or self.status in (408, 429):
            raise self._unusable("connections.unavailable", answer)
        raise self.error("connections.refused", answer)

    @overload
    def json(self) -> dict[str, Any]: ...
    @overload
    def json[Shape](self, shape: type[Shape]) -> Shape: ...
    def json(self, shape: Any = dict) -> Any:
        """Decode the body whatever the status. `check().json()` also requires a 2xx."""
        content = self.content.removeprefix(b"\xef\xbb\xbf").strip()
        try:
            return msgspec.json.decode(content, type=shape, strict=False)
        except msgspec.DecodeError, ValueError, RecursionError:
            self.check()
        # The body is not quoted: it may hold a new token.
        raise self._unusable("connections.unreadable" if content else "connections.empty")

    def error(self, reason: str, answer: str = "", **options: Any) -> ServiceError:
        """Return an error with this status, and without the request's secrets."""
        return ServiceError(reason, answer, status=self.status, secrets=self.secrets, **options)

    def _unusable(self, reason: str, answer: str = "") -> ServiceError:
        """Return a temporary error. Unless the status rules it out, the service may have acted."""
        not_done = 400 <= self.status < 500 or self.status == 503
        return self.error(reason, answer, temporary=True, maybe_done=not not_done)


def request(
    method: str,
    url: str,
    *,
    headers: Mapping[str, str] | None = None,
    secrets: Iterable[str] = (),
    allow_http: bool = False,
    timeout: float = TIMEOUT,
    limit: int = LIMIT,
    into: IO[bytes] | None = None,
    **options: Any,
) -> Reply:
    """Send one request. `options` are httpx2's: `params`, `content`, `data`, `json`, `auth` ….

    `timeout` limits each wait, and ten times as much the whole body. A 2xx body goes to `into`
    if that is given. `secrets` and the Authorization header are kept out of errors.
    """
    with stream(
        method, url, headers=headers, allow_http=allow_http, timeout=timeout, **options
    ) as response:
        status = response.status_code
        if 300 <= status < 400:
            raise ServiceError("connections.redirected", temporary=True, status=status)
        body = BytesIO()
        target = into if into is not None and response.is_success else body
        for chunk in _read(response, limit, monotonic() + 10 * timeout):
            target.write(chunk)
    credential = response.request.headers.get("authorization", "").rpartition(" ")[2]
    return Reply(status, response.headers, body.getvalue(), (*secrets, credential))


@contextmanager
def stream(
    method: str, url: str, *, allow_http: bool = False, timeout: float = TIMEOUT, **options: Any
) -> Iterator[httpx2.Response]:
    """Yield a response whose body is unread. The caller must limit its size."""
    host = _checked_host(url, allow_http)
    try:
        with (
            _client(host, timeout) as client,
            client.stream(method, url.strip(), **options) as response,
        ):
            yield response
    except httpx2.LocalProtocolError, UnicodeError:
        raise ServiceError("connections.bad_characters") from None
    except httpx2.HTTPError as error:
        raise _explain(error, host) from None


@contextmanager
def post_directly(
    url: str, headers: Mapping[str, str], content: bytes | Iterable[bytes], timeout: float
) -> Iterator[httpx2.Response]:
    """Post without the environment's proxies, and yield a response whose body is unread.

    The caller checks the address, limits the body's size and explains httpx2's errors.
    """
    # httpx2 refuses a value with spaces around it, as a pasted token may have.
    encoded = [(name.encode(), value.strip(" \t").encode()) for name, value in headers.items()]
    # A request that the client has not built gets none of its default headers.
    posted = httpx2.Request(
        "POST", url, headers=[(b"Accept-Encoding", b"identity"), *encoded], content=content
    )
    # An authority that was added to the machine is trusted without a restart.
    context = tls_context() if posted.url.scheme == "https" else _tls_context()
    with (
        httpx2.Client(verify=context, trust_env=False, timeout=timeout) as client,
        closing(client.send(posted, stream=True)) as response,
    ):
        yield response


def join_url(base: str, path: str) -> str:
    """Join pasted parts, whatever spaces and slashes they end with."""
    return f"{base.strip().rstrip('/')}/{path.strip().lstrip('/')}"


def _client(host: str, timeout: float) -> httpx2.Client:
    """Return a client that uses the environment's proxies, or raise if it cannot use one."""
    context, uses_proxies = _tls_context(), host not in LOOPBACK
    try:
        if uses_proxies:
            _check_proxy_addresses(host)
        return httpx2.Client(
            # A compressed body could exceed the limit before it is counted.
            headers={"Accept-Encoding": "identity", "User-Agent": "nghitruong"},
            verify=context,
            trust_env=uses_proxies,
            timeout=httpx2.Timeout(timeout, connect=min(timeout, CONNECT_SECONDS)),
        )
    except ValueError, ImportError, httpx2.InvalidURL:  # their texts may quote the password
        raise ServiceError("connections.bad_proxy", temporary=True) from None


def _check_proxy_addresses(host: str) -> None:
    """Raise ValueError if the environment has a proxy address that httpx2 would misread.

    For example, it would take 12 for the port in `user:12#34@proxy`.
    """
    proxies = {} if proxy_bypass(host) else getproxies()
    for address in filter(None, map(proxies.get, ("http", "https", "all"))):
        url = urlsplit(address if "://" in address else f"//{address}")
        if url.port == 0 or not url.hostname or "@" in url.path + url.query + url.fragment:
            raise ValueError("not the address of a proxy")


def _checked_host(url: str, allow_http: bool) -> str:
    """Return a URL's host. Refuse an invalid URL, and plain HTTP unless allowed or local."""
    try:
        parsed = httpx2.URL(url.strip())
        host = parsed.host
    except httpx2.InvalidURL, ValueError:
        raise ServiceError("connections.bad_url") from None
    if parsed.scheme not in ("http", "https") or not host or (parsed.port or 0) > 65_535:
        raise ServiceError("connections.bad_url")
    if parsed.scheme == "http" and not (allow_http or host in LOOPBACK):
        raise ServiceError("connections.plain_http", host=host)
    return host


def _read(response: httpx2.Response, limit: int, deadline: float) -> Iterator[bytes]:
    """Yield a response's body. Raise an error if it exceeds `limit` bytes or the deadline."""
    size = 0
    for chunk in response.iter_raw():
        size += len(chunk)
        if size > limit:
            raise ServiceError("connections.too_large", maybe_done=True)
        if monotonic() > deadline:
            raise httpx2.ReadTimeout("the body is too slow")
        yield chunk


def _explain(error: httpx2.HTTPError, host: str) -> ServiceError:
    if isinstance(error, httpx2.ConnectError | httpx2.ConnectTimeout | httpx2.ProxyError):
        return ServiceError(
            _connect_reason(error), certificate_fault(error), temporary=True, host=host
        )
    timed_out = isinstance(error, httpx2.TimeoutException)
    reason = "connections.timeout" if timed_out else "connections.interrupted"
    return ServiceError(reason, temporary=True, maybe_done=True, host=host)


def _connect_reason(error: BaseException | None) -> str:
    while error:
        if isinstance(error, socket.gaierror):
            return "connections.no_host"
        if isinstance(error, ssl.SSLCertVerificationError):
            return "connections.certificate"
        if isinstance(error, ssl.SSLError):
            return "connections.no_tls"
        error = error.__cause__ or error.__context__
    return "connections.unreachable"


@cache
def _tls_context() -> ssl.SSLContext:
    return tls_context()
