"""Responses for the browser's scripts: JSON, and the service worker of the typing pages."""

import gzip
from functools import wraps
from hashlib import sha256

import msgspec
from starlette.responses import FileResponse, Response

from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest, error_status
from hub.web.static_files import accepts_encoding
from office.kit.jobs import Retry
from office.kit.rendering import STATIC
from office.kit.slice import Handler


def json_response(value: object, status: int = 200) -> Response:
    """Return a JSON response with an ETag, by which a client can tell that nothing has changed."""
    body = msgspec.json.encode(value)
    headers = {"etag": f'"{sha256(body).hexdigest()[:32]}"'}
    return Response(body, status, headers, media_type="application/json")


def compressed_json(request: PageRequest, value: object) -> Response:
    """Return JSON, compressed if the browser accepts that.

    The value must hold no secret token, because the compressed length could reveal it.
    """
    plain = json_response(value)
    if not accepts_encoding(request.user.encodings, "gzip"):
        return plain
    headers = {
        "content-encoding": "gzip",
        "etag": f"W/{plain.headers['etag']}",
        "vary": "Accept-Encoding",
    }
    return Response(gzip.compress(plain.body, 6, mtime=0), 200, headers, plain.media_type)


def json_errors(handler: Handler) -> Handler:
    """Turn a handler's `UserError` into JSON: 404 if not found, 503 for `Retry`, otherwise 400."""

    @wraps(handler)
    def wrapper(request: PageRequest) -> Response:
        try:
            return handler(request)
        except UserError as error:
            return json_error(request, error)

    return wrapper


def json_error(request: PageRequest, error: UserError) -> Response:
    """Return an error as JSON, with the status that `json_errors` describes."""
    status = 503 if isinstance(error, Retry) else error_status(error)
    return json_response({"refused": error_message(request.user.language, error)}, status)


def typing_worker(_: PageRequest) -> Response:
    """Send the typing pages' service worker, which controls only the folder it is served from."""
    return FileResponse(STATIC / "typing-worker.js", media_type="text/javascript")
