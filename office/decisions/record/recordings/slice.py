"""Registers the recordings and their retention."""

from office.decisions.record.recordings import retention_views, views
from office.decisions.record.recordings.retention import EXPIRE
from office.decisions.record.recordings.retention_views import PATH, PERIOD_PATH
from office.kit.council.profile import PROFILE_PAGE
from office.kit.roles import ADMINISTRATOR, ORGANIZERS, RECORD_KEEPERS, RECORD_READERS
from office.kit.shortcuts import redirect_to
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice

SLICE = Slice(
    pages=[
        Page(f"{SESSION}/recordings", RECORD_READERS, get=views.index),
        Page(f"{SESSION}/recordings/{{sitting}}", RECORD_READERS, get=views.index),
        Page(f"{SESSION}/recordings/{{sitting}}/progress", RECORD_READERS, get=views.show_progress),
        Page(f"{SESSION}/recordings/{{sitting}}/make", RECORD_KEEPERS, post=views.make),
        Page(f"{SESSION}/recordings/{{sitting}}/{{file}}", RECORD_READERS, get=views.file),
        Page(PATH, ORGANIZERS, retention_views.page, retention_views.choose),
        # A form that could not be sent offers to open its own address.
        Page(PERIOD_PATH, ADMINISTRATOR, redirect_to(PATH), retention_views.save_period),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "office.way_recordings",
            f"{SESSION}/recordings",
            after_opening=True,
            period=Period.AFTER,
            order=18,
            pages=[f"{SESSION}/replay", f"{SESSION}/transcripts/{{speech}}"],
            keywords="transcripts.keywords",
        ),
        Entry(
            Area.SETTINGS,
            "recordings.retention",
            PATH,
            parent=PROFILE_PAGE,
            action=True,
            keywords="recordings.keywords",
        ),
    ],
    jobs=[EXPIRE],
    today=retention_views.today,
    manual="looking-back",
)
