"""Steps that the journeys of a message and of a question share."""

from tests.support.browsing import ROOT, faults_on, pictured

PHONE = {"width": 390, "height": 844}
OVERFLOWS = "() => document.documentElement.scrollWidth > innerWidth"


async def check(user, name: str) -> None:
    """Check the open page with axe, and that it fits the screen."""
    assert await faults_on(user.page) == []
    assert not await user.page.evaluate(OVERFLOWS)
    await pictured(user.page, ROOT / f"artefacts/voters/{name}.png", full_page=True)


async def look_up(user, council, code: str) -> None:
    await user.open(council.voter, "/look-up")
    await user.search("Mã trên phiếu", code)
