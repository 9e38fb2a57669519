"""Render the templates of a province's server."""

from functools import cache, partial

from jinja2 import ChoiceLoader, Environment, PackageLoader, PrefixLoader
from starlette.responses import HTMLResponse, Response

import office.administration.admin.audit
from hub.catalogue import text
from hub.web.rendering import create_environment, error_message, format_timestamp, static_url


@cache
def templates() -> Environment:
    loaders = [PackageLoader("nghitruong.province"), PackageLoader("hub.web")]
    audit = PrefixLoader({"audit": PackageLoader(office.administration.admin.audit.__name__)})
    return create_environment(ChoiceLoader([*loaders, audit]))


def render(template: str, language: str, status: int = 200, /, **values: object) -> Response:
    page = templates().get_template(f"province/{template}")
    shared = {
        "t": partial(text, language),
        "reason": partial(error_message, language),
        "file": static_url,
        "moment": format_timestamp,
    }
    return HTMLResponse(page.render(values, language=language, **shared), status)
