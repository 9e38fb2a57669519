"""The keys that turn a document's pages."""

import pytest

from tests.delegate_ui.conftest import Hall
from tests.delegate_ui.reading import (
    at_page,
    paperless,
    reads,
    turn,
)

pytestmark = pytest.mark.timeout(60)


async def test_pages_are_turned_forward_and_back(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet)
        for number in (2, 3):
            await turn(tablet, number)
        await tablet.key("Trước").click()
        await at_page(tablet, 2)
