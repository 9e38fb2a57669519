"""No storms: neither of requests for pictures nor of anything else strangers can cause."""

import itertools

import pytest
from hypothesis import given
from hypothesis import strategies as st

from media.rtp.bitrate import MIN_BITRATE, BitrateEstimator
from media.rtp.keyframes import INTERVAL, KeyFrameRequestManager
from media.rtp.token_bucket import TokenBucket


def test_a_request_too_soon_is_made_up_for() -> None:
    requests = KeyFrameRequestManager()
    assert requests.try_request(1.0)
    assert not requests.try_request(1.1)
    assert not requests.due(1.2)
    assert requests.due(1.0 + INTERVAL)


def test_it_is_asked_for_until_it_comes_less_and_less_often() -> None:
    """A request may be lost, and a browser leaves one out that comes too soon after another."""
    requests, asked = KeyFrameRequestManager(), [0.0]
    assert requests.try_request(0.0)
    asked += [tick / 50 for tick in range(1, 500) if requests.due(tick / 50)]
    between = [later - sooner for sooner, later in itertools.pairwise(asked)]
    assert between == pytest.approx([0.3, 0.6, 1.2, 2.4, 2.4, 2.4], abs=0.03)
    requests.on_key_frame()
    assert not requests.due(99.0)
    assert requests.try_request(100.0)
    assert requests.due(100.5)  # as if nothing had been in vain


def test_a_picture_that_came_settles_it() -> None:
    requests = KeyFrameRequestManager()
    assert requests.try_request(1.0)
    assert not requests.try_request(1.1)
    requests.on_key_frame()
    assert not requests.due(2.0)
    assert requests.try_request(2.0)


@given(st.lists(st.tuples(st.floats(0, 1), st.booleans()), min_size=1, max_size=100))
def test_there_is_never_more_than_one_each_interval(steps: list[tuple[float, bool]]) -> None:
    requests, now, sent = KeyFrameRequestManager(), 0.0, []
    for wait, asks in steps:
        now += wait
        if requests.try_request(now) if asks else requests.due(now):
            sent.append(now)
    assert all(later - sooner >= INTERVAL for sooner, later in itertools.pairwise(sent))
    assert sent or not any(asks for _, asks in steps)


def test_an_allowance_is_used_up_and_comes_back() -> None:
    allowance = TokenBucket(rate=10, burst=3)
    assert [allowance.take(5.0) for _ in range(4)] == [True, True, True, False]
    assert allowance.take(5.125)
    assert not allowance.take(5.125)
    assert [allowance.take(99.0) for _ in range(4)] == [True, True, True, False]


def test_loss_lowers_the_rate_and_quiet_raises_it() -> None:
    estimate = BitrateEstimator(1_000_000)
    assert estimate.update(0) == 1_000_000
    assert estimate.update(128) == 750_000
    assert estimate.update(15) == 750_000  # some loss: stay
    assert estimate.update(0) == 810_000
    for _ in range(100):
        estimate.update(255)
    assert estimate.rate == MIN_BITRATE
    estimate.set_maximum(0)
    assert (estimate.maximum, estimate.rate) == (MIN_BITRATE, MIN_BITRATE)


def test_at_first_a_publisher_may_send_all_that_its_tracks_need() -> None:
    estimate = BitrateEstimator(0)
    estimate.set_maximum(200_000)
    assert estimate.update(0) == 200_000
    estimate.set_maximum(1_700_000)
    assert estimate.update(0) == 216_000
    estimate.set_maximum(500_000)
    assert [estimate.update(0) for _ in range(40)][-1] == 500_000
