"""A delegate reads a voter's message, and the secretariat reads voters' questions."""

from hub.auth.service import Door
from tests.pictures import sitting
from tests.pictures.council import CLERK
from tests.pictures.papers import wait_for_demo_data

DELEGATE = "HG002"
tell = sitting.tell


async def play(studio):
    await wait_for_demo_data(studio.council.data)
    delegates = await studio.screens(DELEGATE, Door.SEAT, "/my/messages")
    await delegates.click(".rows a")
    await delegates.show("#form")
    await studio.take("voter-messages", delegates)
    await studio.take("my-work", await studio.screens(DELEGATE, Door.SEAT, "/my"))
    tablets = await studio.screens(sitting.AT_TABLETS, Door.SEAT, "/tablet?item=i41")
    await tablets.show(".br-words")
    await studio.take("briefs", tablets)
    clerks = await studio.screens(CLERK, Door.DESK, f"{studio.council.path}/voter-questions")
    await studio.take("voter-questions", clerks)
