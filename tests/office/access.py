"""Who should reach which page, as each slice says in an `access.toml` beside its tests.

A line is `"/office/audit" = ["administrator"]`. It is written from what the page is for, not taken
from the slice, so that a wrong set of roles in either place fails the walk.
"""

import tomllib
from pathlib import Path

# Short for the heads and members of these kinds of unit.
POSTS = {
    "inside_posts": ("office", "committee", "group"),
    "outside_posts": ("department", "commune"),
}


def expected() -> dict[str, list[str]]:
    """Return the roles of every page; a page that is named twice is an error of TOML."""
    files = sorted(Path(__file__).parent.rglob("access.toml"))
    return tomllib.loads("\n".join(file.read_text(encoding="utf-8") for file in files))


def reached_by(*roles: str) -> set[str]:
    """Return the pages that somebody with these roles reaches through the staff's door."""
    names = set(roles)
    for short, kinds in POSTS.items():
        if names & {f"{kind}_{rank}" for kind in kinds for rank in ("head", "member")}:
            names.add(short)
    return {path for path, allowed in expected().items() if names & set(allowed)}
