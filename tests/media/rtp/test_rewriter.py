"""However often a slot changes its source, what it sends is one even stream."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from media.rtp import vp8
from media.rtp.rewriter import TL0_SPAN, StreamOffsets, StreamPosition
from media.rtp.wraparound import PICTURE_ID_SPAN, SEQUENCE_SPAN, TIMESTAMP_SPAN


def test_the_next_source_goes_on_where_the_last_one_stood() -> None:
    slot = StreamOffsets()
    last = StreamPosition(65535, TIMESTAMP_SPAN - 100, PICTURE_ID_SPAN - 1, 255)
    slot.continue_after(last, StreamPosition(500, 70_000, 12, 3), 3000)
    assert slot.apply(StreamPosition(500, 70_000, 12, 3)) == StreamPosition(0, 2900, 0, 0)
    assert slot.apply(StreamPosition(501, 73_000, 13, 4)) == StreamPosition(1, 5900, 1, 1)


def test_time_never_stands_still() -> None:
    slot = StreamOffsets()
    slot.continue_after(StreamPosition(5, 100), StreamPosition(9, 50), 0)
    assert slot.apply(StreamPosition(9, 50)) == StreamPosition(6, 101)


def test_a_stream_without_picture_numbers_has_none() -> None:
    slot = StreamOffsets()
    slot.continue_after(StreamPosition(5, 100), StreamPosition(9, 50, 7, 7), 1)
    assert slot.apply(StreamPosition(9, 50, 7, 7)) == StreamPosition(6, 101, 7, 7)
    slot.continue_after(StreamPosition(6, 101, 7, 7), StreamPosition(2, 2), 1)
    assert slot.apply(StreamPosition(2, 2)) == StreamPosition(7, 102, vp8.NONE, vp8.NONE)


STANDINGS = st.builds(
    StreamPosition,
    st.integers(0, 1 << 40),
    st.integers(0, TIMESTAMP_SPAN - 1),
    st.integers(0, PICTURE_ID_SPAN - 1),
    st.integers(0, TL0_SPAN - 1),
)


@pytest.mark.slow
@given(st.lists(st.tuples(STANDINGS, st.integers(0, 90_000), st.integers(1, 50)), min_size=2))
def test_numbers_go_up_by_one_over_every_change(
    sources: list[tuple[StreamPosition, int, int]],
) -> None:
    slot = StreamOffsets()
    last = slot.apply(sources[0][0])
    for first, elapsed, count in sources[1:]:
        slot.continue_after(last, first, elapsed)
        for step in range(count):
            now = slot.apply(
                StreamPosition(
                    first.sequence + step,
                    (first.timestamp + step * 3000) % TIMESTAMP_SPAN,
                    (first.picture_id + step) % PICTURE_ID_SPAN,
                    (first.tl0_pic_idx + step) % TL0_SPAN,
                )
            )
            assert (now.sequence - last.sequence) % SEQUENCE_SPAN == 1
            assert (now.picture_id - last.picture_id) % PICTURE_ID_SPAN == 1
            assert (now.tl0_pic_idx - last.tl0_pic_idx) % TL0_SPAN == 1
            assert (now.timestamp - last.timestamp) % TIMESTAMP_SPAN == (
                3000 if step else max(elapsed, 1)
            )
            last = now
