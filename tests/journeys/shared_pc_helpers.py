"""What `test_shared_pc.py` shares with other tests."""

from playwright.async_api import Page

from hub.auth.service import Door
from tests.journeys.user import User

SECRET = "Ông Cú nhận tiền ở Bến Đò"
IN_STORAGE = """async () => {
  const done = (request) => new Promise((ok) => (request.onsuccess = () => ok(request.result)));
  const found = [{ ...localStorage }, { ...sessionStorage }, await caches.keys()];
  for (const { name } of await indexedDB.databases()) {
    const database = await done(indexedDB.open(name));
    for (const store of database.objectStoreNames)
      found.push(await done(database.transaction(store).objectStore(store).getAll()));
  }
  return JSON.stringify(found);
}"""


async def sign_in(house, page: Page, person: str, door: Door = Door.DESK) -> None:
    await page.goto(f"{house.origin}/in/{house.link_for(person, door=door)}")
    async with page.expect_navigation():
        await page.click("form[action='/in'] button")
    if door is Door.SEAT:  # this office serves no tablet page, where a delegate would land
        await page.goto(f"{house.origin}/my")


async def new_tab(user: User) -> User:
    return User(await user.page.context.new_page())
