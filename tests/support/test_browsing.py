"""The accessibility checks that browser tests share find what is wrong."""

import pytest

from tests.support.browsing import faults_on, grave


@pytest.mark.slow
async def test_axe_names_each_fault_and_tells_grave_from_minor(browser):
    page = await browser.new_page()
    body = '<h1>A</h1><h2></h2><button></button><p style="color: #ddd">Pale text</p>'
    await page.set_content(f'<html lang="en"><title>A</title><main>{body}</main>')
    serious = await grave(page)
    assert [one.partition(":")[0] for one in serious] == ["button-name", "color-contrast"]
    assert await faults_on(page) == [*serious, "empty-heading: ['<h2></h2>']"]
