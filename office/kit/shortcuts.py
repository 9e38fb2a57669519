"""Short answers for handlers: 404 for something missing, a redirect for a page that has moved."""

from typing import TYPE_CHECKING
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from starlette.responses import Response

from hub.errors import NotFound
from hub.web.requests import PageRequest

if TYPE_CHECKING:
    from office.kit.slice import Handler


def or_404[T](value: T | None) -> T:
    """Return the value, or raise NotFound if it is `None`."""
    if value is None:
        raise NotFound
    return value


def truthy_or_404[T](value: T | None) -> T:
    """Return the value, or raise NotFound if it is `None`, empty, zero or false."""
    return or_404(value or None)


def redirect_to(url: str) -> Handler:
    """Return a handler that redirects to `url`. It adds the request's query to that one's."""
    target = urlsplit(url)

    def handler(request: PageRequest) -> Response:
        path = target.path.format(**{name: quote(value) for name, value in request.path.items()})
        query = urlencode(dict(parse_qsl(target.query, keep_blank_values=True)) | request.query)
        return request.redirect(target._replace(path=path, query=query).geturl())

    return handler
