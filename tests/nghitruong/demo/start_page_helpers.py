"""What `test_start_page.py` shares with other tests."""


async def visitor(browser):
    page = await browser.new_page(viewport={"width": 1366, "height": 768})
    page.set_default_timeout(90_000)
    return page


def button(place, name):
    return place.locator("button:visible", has_text=name).first
