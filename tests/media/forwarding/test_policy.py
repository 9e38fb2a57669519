"""Nothing passes unless a hub says so, and not for longer than it says so."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from hub.meeting.media.gates import Gate, Track
from hub.meeting.people import Party
from media.forwarding.policy import CLOSED, LEASE_SECONDS, Lease, Policy

A1, A2 = Party(person="A1"), Party(person="A2")
ONE = Policy(frozenset({Gate(A1, Track.VOICE, "hall")}), frozenset({A1, A2}))
OTHER = Policy(frozenset({Gate(A2, Track.VOICE, "hall")}), frozenset({A2}))


def test_nothing_passes_before_anybody_has_spoken() -> None:
    assert Lease().policy_at(0.0) == CLOSED
    assert Lease().expired(0.0)


def test_an_order_holds_as_long_as_its_lease_and_is_renewed() -> None:
    orders = Lease()
    assert orders.renew(7, ONE, 10.0)
    assert orders.policy_at(10.0 + LEASE_SECONDS - 0.001) == ONE
    assert orders.policy_at(10.0 + LEASE_SECONDS) == CLOSED
    assert orders.expired(10.0 + LEASE_SECONDS)
    assert orders.renew(7, ONE, 20.0)
    assert orders.policy_at(20.5) == ONE


def test_an_older_order_neither_opens_nor_renews() -> None:
    orders = Lease()
    orders.renew(8, CLOSED, 10.0)
    assert not orders.renew(7, ONE, 10.1)
    assert orders.policy_at(10.1) == CLOSED
    orders.renew(9, ONE, 10.2)
    assert not orders.renew(8, CLOSED, 11.9)
    assert orders.policy_at(10.2 + LEASE_SECONDS) == CLOSED
    assert not orders.renew(8, ONE, 20.0)  # not even after the lease
    assert orders.policy_at(20.0) == CLOSED


def test_hubs_that_disagree_open_only_what_both_open() -> None:
    orders = Lease()
    orders.renew(7, ONE, 1.0)
    orders.renew(7, OTHER, 1.1)
    assert orders.policy_at(1.2) == Policy(frozenset(), frozenset({A2}))
    orders.renew(7, ONE, 1.3)
    assert orders.policy_at(1.4).open == frozenset()
    orders.renew(8, ONE, 1.5)
    assert orders.policy_at(1.6) == ONE


@pytest.mark.slow
@given(
    st.lists(st.tuples(st.integers(0, 5), st.sampled_from([ONE, OTHER, CLOSED]), st.floats(0, 3)))
)
def test_what_passes_was_said_at_the_highest_number_within_the_lease(
    said: list[tuple[int, Policy, float]],
) -> None:
    orders, now, highest, at = Lease(), 0.0, -1, 0.0
    for number, passing, wait in said:
        now += wait
        assert orders.renew(number, passing, now) == (number >= highest)
        if number >= highest:
            highest, at = number, now
        allowed = [one.open for told, one, _ in said if told == highest]
        standing = orders.policy_at(now)
        assert (
            now - at < LEASE_SECONDS and standing.open in [*allowed, frozenset()]
        ) or standing == CLOSED
