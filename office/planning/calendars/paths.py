"""The calendars' addresses."""

from hub.web.requests import PageRequest
from office.kit.slice import MY

PATH = "/office/calendar"
OWN = "/my/calendar"  # the same pages for a card and PIN
WEEK = f"{PATH}/week"
LINES = f"{WEEK}/lines"
SECRET_PATH = "/calendar/{key}/meetings.ics"


def home_of(request: PageRequest) -> str:
    return OWN if request.user.path.startswith(MY) else PATH
