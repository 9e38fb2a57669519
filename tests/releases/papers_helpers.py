"""What `test_papers.py` shares with other tests."""

import json
from functools import cache

from tests.releases.opening_helpers import (
    read_member,
    unpack,
)
from tests.releases.serving import served

RELEASE = "f0fb27ca"


@cache
def manifest():
    return json.loads(read_member(RELEASE, "papers/manifest.json"))


def papers_at(stage):
    papers = {paper["kind"]: paper for paper in manifest()["papers"] if paper["stage"] == stage}
    assert papers
    return papers


def council_at(stage, folder, now=None):
    return served(unpack(RELEASE, f"papers/{stage}", folder), now or manifest()["now"])
