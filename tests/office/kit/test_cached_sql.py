"""A cached condition is never handed to another person or workspace."""

import re

from hub.auth.posts import Post, PostRole
from office.casework.tasks.permissions import assigned_to, readable
from office.kit.council.workspace import DELEGATION_WORK, call_in_workspace
from office.kit.rights import Actor


def test_a_condition_follows_the_workspace():
    head = Actor("H", posts=(Post(PostRole.DELEGATION_HEAD, 7, "H"),))
    assert readable(head) is readable(head)
    assert str(readable(head)).startswith("false")
    assert str(call_in_workspace(DELEGATION_WORK, readable, head)).startswith("true")


def test_a_condition_follows_the_posts():
    for unit in (7, 8):
        holder = Actor("H", posts=(Post(PostRole.OFFICE_HEAD, unit, "H"),))
        values = str(list(assigned_to(holder).compile().params.values()))
        assert set(re.findall(r"\b[78]\b", values)) == {str(unit)}
