"""The API's description in OpenAPI 3.1."""

import re
from typing import Any

from msgspec import json

from office.oversight.centre.rules import Category, Work
from portal.data_api.operations import OPERATIONS, PATH, Operation
from portal.data_api.queries import GROUPS, MOST, USUAL
from portal.data_api.shapes import Problem

_ARGUMENTS: dict[str, tuple[str, dict[str, object]]] = {
    "work": ("A kind of work.", {"type": "string", "enum": list(Work)}),
    "period": (
        "2026-11, 2026-Q4 or 2026. Else this month, or all reports.",
        {"type": "string"},
    ),
    "id": ("A report's id.", {"type": "integer", "minimum": 1}),
    "scope": ("commune:ID or body:NAME. The province if absent.", {"type": "string"}),
    "by": ("What each key names.", {"type": "string", "enum": GROUPS, "default": GROUPS[0]}),
    "figure": ("Whose cases.", {"type": "string", "enum": list(Category), "default": "received"}),
    "after": ("The next_after of the page before.", {"type": "integer", "minimum": 0}),
    "limit": (
        "Cases a page.",
        {"type": "integer", "minimum": 1, "maximum": MOST, "default": USUAL},
    ),
}
_REFUSALS = {
    "400": "An argument is wrong or unknown.",
    "401": "The key is missing, unknown or revoked.",
    "404": "There is no such address or report.",
    "429": "The key's limit is reached. Retry-After gives the seconds to wait.",
    "503": "The server is busy.",
}


def description(portal_url: str) -> dict[str, object]:
    types = [Problem, *(operation.answer for operation in OPERATIONS)]
    (problem, *answers), schemas = json.schema_components(
        types, ref_template="#/components/schemas/{name}"
    )
    schemas = _with_released_names(schemas)
    pairs = zip(OPERATIONS, answers, strict=True)
    keys = {
        "bearer": {"type": "http", "scheme": "bearer"},
        "header": {"type": "apiKey", "in": "header", "name": "X-API-Key"},
    }
    return {
        "openapi": "3.1.0",
        "info": {"title": "Nghị Trường data API", "version": "1"},
        "servers": [{"url": f"{portal_url}{PATH}"}],
        "security": [{value: []} for value in keys],
        "paths": {
            operation.path: {"get": _operation(operation, answer, problem)}
            for operation, answer in pairs
        },
        "components": {"schemas": schemas, "securitySchemes": keys},
    }


def _with_released_names(schemas: dict[str, Any]) -> dict[str, Any]:
    """Rename the schema `Category` to `Klass`, also in references.

    Clients that were generated from an earlier release know it by that name.
    """
    renamed = re.sub(rb'(?<=["/])Category"', b'Klass"', json.encode(schemas))
    return json.decode(renamed, type=dict[str, Any])


def _operation(operation: Operation, answer: object, problem: object) -> dict[str, object]:
    """Describe one operation. `answer` and `problem` are the schemas of its result and errors."""
    refusals = {status: _response(why, problem) for status, why in _REFUSALS.items()}
    return {
        "operationId": operation.read.__name__,
        "summary": operation.summary,
        "parameters": [
            _argument(name, f"{{{name}}}" in operation.path) for name in operation.arguments
        ],
        "responses": {"200": _response(f"{operation.summary}.", answer), **refusals},
    }


def _argument(name: str, in_path: bool) -> dict[str, object]:
    about, schema = _ARGUMENTS[name]
    where = {"in": "path" if in_path else "query", "required": in_path}
    return {"name": name, **where, "description": about, "schema": schema}


def _response(about: str, schema: object) -> dict[str, object]:
    return {"description": about, "content": {"application/json": {"schema": schema}}}
