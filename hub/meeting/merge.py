"""Compute and apply JSON merge patches (RFC 7396) between views."""

from itertools import compress
from operator import is_not
from typing import Any

from msgspec.structs import astuple

from hub.meeting.memo import changed_keys
from hub.meeting.shape import Shape

Json = dict[str, Any]
_OBJECTS = (dict, Shape)


def diff(old: Json | Shape, new: Json | Shape) -> Json:
    """Return the merge patch that turns `old` into `new`; empty if nothing changed.

    Shapes are compared directly, so unchanged values are never serialized.
    """
    if isinstance(old, Shape) and type(old) is type(new):
        return _diff_shapes(old, new)
    old_members = _members(old)
    new_members = _members(new)
    patch: Json = dict.fromkeys(old_members.keys() - new_members.keys())
    for key in changed_keys(old_members, new_members):
        patch[key] = _diff_value(old_members.get(key), new_members[key])
    return patch


def _diff_shapes(old: Shape, new: Shape) -> Json:
    """Diff two shapes of the same type. A field that became None is deleted."""
    patch: Json = {}
    for name in compress(
        old.__struct_fields__, map(is_not, astuple(old), astuple(new), strict=False)
    ):
        before = getattr(old, name)
        value = getattr(new, name)
        if before != value:
            patch[name] = _diff_value(before, value)
    return patch


def _diff_value(before: Any, value: Any) -> Any:
    both_objects = isinstance(before, _OBJECTS) and isinstance(value, _OBJECTS)
    return diff(before, value) if both_objects else value


def _members(value: Json | Shape) -> Json:
    """Return an object's members as sent, without a shape's None fields."""
    if isinstance(value, dict):
        return value
    fields = ((name, getattr(value, name)) for name in value.__struct_fields__)
    return {name: member for name, member in fields if member is not None}


def merge(old: Json, patch: Json) -> Json:
    """Return `old` with the merge patch applied, as a screen does it."""
    new = dict(old)
    for key, value in patch.items():
        before = new.get(key)
        if value is None:
            new.pop(key, None)
        elif isinstance(value, dict):
            new[key] = merge(before if isinstance(before, dict) else {}, value)
        else:
            new[key] = value
    return new
