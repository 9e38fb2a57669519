"""Lets the search box find the vote calculator."""

from office.kit.slice import Area, Entry, Slice
from office.sessions.session.settings.scopes import COUNCIL_PATH

SLICE = Slice(
    entries=[
        Entry(
            Area.SETTINGS,
            "settings.votes",
            f"{COUNCIL_PATH}?votes=1#votes",
            action=True,
            keywords="settings.votes_keywords",
        )
    ],
)
