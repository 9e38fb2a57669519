"""What `test_sign_in_pages.py` shares with other tests."""

import re

from tests.hub.web.guests import Guest


def digits_on(wall: Guest) -> str:
    found = re.search(r'class="six"><span>(\d{3})</span> <span>(\d{3})</span>', wall.page)
    assert found is not None
    return found[1] + found[2]
