"""What `test_verifiable.py` shares with other tests."""

from tests.hub.verifiable.council import MEMBERS

VOTER, MEMBER = "A20", MEMBERS[0]


async def reads(tablet, words):
    await tablet.page.get_by_text(words).locator("visible=true").first.wait_for()
