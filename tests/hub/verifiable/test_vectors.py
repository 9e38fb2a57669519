"""The server still makes the stored vectors, as `tests/hub/client/box/vectors.test.ts` does."""

import json

from tests.hub.verifiable.vectors import FILE, vectors


def test_the_protocol_has_not_changed_by_a_byte():
    assert json.loads(vectors()) == json.loads(FILE.read_bytes())
