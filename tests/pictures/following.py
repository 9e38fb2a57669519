"""The form on which a citizen subscribes, on a phone."""

from db.engine import write
from hub.auth.service import Door
from office.kit.database.engine import open_office
from office.kit.stored_settings.store import save
from tests.pictures.eve import tell
from tests.pictures.studio import Studio

__all__ = ["play", "tell"]


async def play(studio: Studio) -> None:
    settings = studio.council.house.settings
    office = open_office(settings.data_dir, settings.database_url)
    studio.closing.callback(office.dispose)
    with write(office) as connection:  # the form needs a mail server; nothing is sent
        save(connection, settings, {"smtp_host": "127.0.0.1", "smtp_from": "vp@example.test"})
    form = "/subscribe%3Fkind%3Dcommune%26key%3D1"
    address = studio.council.portal + "/choose?language={language}&back=" + form
    phones = await studio.screens("", Door.SEAT, address)
    for phone in phones:
        await phone.page.set_viewport_size({"width": 390, "height": 700})
        while not await phone.page.locator("[name=address]").count():  # until it has the setting
            await phone.page.reload()
    await studio.take("following", phones)
