"""A delegate asks the library a question on the tablet."""

from hub.auth.service import Door
from tests.pictures import sitting
from tests.pictures.papers import wait_for_demo_data

QUESTION = "80 tuổi được mừng thọ bao nhiêu tiền?"
tell = sitting.tell


async def play(studio):
    await wait_for_demo_data(studio.council.data)
    tablets = await studio.screens(sitting.AT_TABLETS, Door.SEAT, "/tablet")
    await tablets.show(".rd-rows")
    await tablets.click(".to-documents")
    await tablets.click(".rd-seek")
    await tablets.each(lambda tablet: tablet.page.get_by_role("searchbox").fill(QUESTION))
    await tablets.show(".rd-act mark")
    await studio.take("tablet-question", tablets)
