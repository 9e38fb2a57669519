"""The fuzzer's targets still reach their parsers."""

from random import Random

import pytest

from tests.fuzz import targets


@pytest.mark.parametrize("name", targets.NAMES)
def test_seeds_are_accepted_and_their_mutations_raise_nothing(name: str) -> None:
    target, random = targets.load(name), Random(0)
    seeds = target.seeds()
    assert seeds
    for seed in seeds:
        assert target.parse(seed), seed[:200]
    for mutate in target.MUTATIONS:
        target.parse(mutate(random.choice(seeds), random))
