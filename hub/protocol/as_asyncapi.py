"""Writes the AsyncAPI 3.0 document: the same protocol, for the integrators' tools."""

from typing import Any

import msgspec
from msgspec import Struct

from hub.meeting import views
from hub.protocol import terms

Json = dict[str, Any]
PLACE = "#/components/schemas/{name}"
ANSWERED_BY = {"ask": ("recorded", "refusal"), "ping": ("pong",), "refresh": ("snapshot",)}
QUERY: Json = {
    "type": "object",
    "required": ["screen"],
    "properties": {
        "session": {
            "type": "integer",
            "description": "The number that `nghitruong import` printed. "
            "Left out: the session going on.",
        },
        "room": {"type": "string", "default": "hall", "description": "The id of a room."},
        "screen": {
            "enum": ["desk", "tablet", "hall", "public"],
            "description": "Decides whose eyes; `public` at an edge hub only, without signing in.",
        },
        "have": {
            "type": "string",
            "description": "The digests of the parts that you hold, joined by dots.",
        },
    },
}


def document() -> Json:
    """Return the whole document."""
    frames = (*terms.FRAMES_FROM_SCREEN, *terms.FRAMES_FROM_HUB)
    return {
        "asyncapi": "3.0.0",
        "info": {
            "title": "Nghị Trường: the live protocol",
            "version": "1.0.0",
            "description": "What screens and the hub of an assembly say to each other. "
            "Rules of numbering, silence and asking: protocol.md beside this file.",
            "license": {"name": "AGPL-3.0-or-later"},
        },
        "defaultContentType": "application/json",
        "servers": {"hall": _server()},
        "channels": {"live": _channel(frames)},
        "operations": _operations(),
        "components": {
            "schemas": _schemas(frames),
            "messages": {_name(frame): _message(frame) for frame in frames},
            "securitySchemes": {door.screen: _cookie(door) for door in terms.DOORS},
        },
    }


def _server() -> Json:
    return {
        "host": "{address}",
        "protocol": "wss",
        "description": "A hub; `ws` where it speaks plain HTTP. Any one of the cookies is enough.",
        "variables": {
            "address": {
                "description": "A name or address from the hub's `origins`, with the port.",
                "examples": ["192.168.10.2:8000"],
            }
        },
        "security": [
            {"$ref": f"#/components/securitySchemes/{door.screen}"} for door in terms.DOORS
        ],
    }


def _channel(frames: tuple[type[Struct], ...]) -> Json:
    return {
        "address": "/live",
        "title": "One screen's socket",
        "description": "Frames are texts, each one JSON object; `say` names the frame.",
        "messages": {
            _name(frame): {"$ref": f"#/components/messages/{_name(frame)}"} for frame in frames
        },
        "bindings": {"ws": {"method": "GET", "query": QUERY, "bindingVersion": "0.1.0"}},
    }


def _operations() -> Json:
    taken = {_name(frame): _operation("receive", frame) for frame in terms.FRAMES_FROM_SCREEN}
    payload = {_name(frame): _operation("send", frame) for frame in terms.FRAMES_FROM_HUB}
    for name, answers in ANSWERED_BY.items():
        taken[name]["reply"] = {
            "channel": {"$ref": "#/channels/live"},
            "messages": [_in_channel(answer) for answer in answers],
        }
    return {**taken, **payload}


def _operation(action: str, frame: type[Struct]) -> Json:
    """An operation of the hub: it receives what screens send and sends what they receive."""
    return {
        "action": action,
        "channel": {"$ref": "#/channels/live"},
        "summary": terms.said(frame).split("\n", 1)[0],
        "messages": [_in_channel(_name(frame))],
    }


def _in_channel(name: str) -> Json:
    return {"$ref": f"#/channels/live/messages/{name}"}


def _message(frame: type[Struct]) -> Json:
    return {
        "name": _name(frame),
        "title": frame.__name__,
        "summary": terms.said(frame).split("\n", 1)[0],
        "contentType": "application/json",
        "payload": {"$ref": PLACE.format(name=frame.__name__)},
    }


def _schemas(frames: tuple[type[Struct], ...]) -> Json:
    _, schemas = msgspec.json.schema_components(
        [*frames, *terms.PARTS.values()], ref_template=PLACE
    )
    # Which part has which shape, and which reasons there are, the types leave to these two tables.
    schemas["Snapshot"]["properties"]["parts"] = {
        "type": "object",
        "properties": {
            name: {"anyOf": [{"$ref": PLACE.format(name=shape.__name__)}, {"const": {}}]}
            | ({"x-seen-by": sorted(views.VIEWS[name].viewers)} if name in views.VIEWS else {})
            for name, shape in terms.PARTS.items()
        },
    }
    schemas["Patch"]["properties"]["part"] = {"enum": list(terms.PARTS)}
    schemas["Refusal"]["properties"]["reason"]["examples"] = list(terms.reasons())
    for command in terms.commands():
        schemas[command.__name__]["x-asked-by"] = sorted(role.value for role in command.allowed)
        if command.only_latest_device:
            schemas[command.__name__]["x-latest-device-only"] = True
    _name_discriminators(schemas)
    return schemas


def _name_discriminators(node: object) -> None:
    """Leave of every discriminator its property: the standard knows no more than OpenAPI's name."""
    if isinstance(node, dict):
        if isinstance(result := node.get("discriminator"), dict):
            node["discriminator"] = result["propertyName"]
        node = list(node.values())
    if isinstance(node, list):
        for inner in node:
            _name_discriminators(inner)


def _name(frame: type[Struct]) -> str:
    return str(terms.struct_of(frame).tag)


def _cookie(door: terms.Door) -> Json:
    return {
        "type": "httpApiKey",
        "in": "cookie",
        "name": door.cookie,
        "description": f"For `screen={door.screen}`, got by signing in as {door.who}: protocol.md. "
        "Without `__Host-` on plain HTTP.",
    }
