"""The keys that turn a document's pages."""

import pytest

from tests.delegate_ui.conftest import Hall
from tests.delegate_ui.reading import at_page, paperless, reads

pytestmark = pytest.mark.timeout(60)


async def test_pages_are_turned_forward_and_back(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet)
        for key, number in (("Trang sau", 2), ("Trang sau", 3), ("Trang trước", 2)):
            await tablet.key(key).click()
            await at_page(tablet, number)
