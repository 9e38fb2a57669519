"""Registers the texts of speeches, and the job that writes them."""

from office.decisions.record.transcripts import search, views
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.decisions.record.transcripts.jobs import WRITE_DOWN
from office.decisions.record.transcripts.replacing import views as replacing
from office.kit.roles import RECORD_KEEPERS, RECORD_READERS
from office.kit.slice import SESSION, Page, Slice

PATH = f"{SESSION}/transcripts"

SLICE = Slice(
    pages=[
        Page(f"{PATH}/progress", RECORD_READERS, get=views.progress),
        Page(f"{PATH}/{{speech}}", RECORD_READERS, get=views.show_speech),
        Page(f"{PATH}/{{speech}}/sound", RECORD_READERS, get=views.sound),
        Page(
            f"{PATH}/replace",
            RECORD_KEEPERS,
            get=replacing.preview,
            post=replacing.submit,
            fields=replacing.MAX_PLACES + 20,
        ),
        Page(f"{PATH}/replace/undo", RECORD_KEEPERS, post=replacing.undo),
        # An hour's report is larger than an ordinary form may be.
        Page(f"{PATH}/{{speech}}/save", RECORD_KEEPERS, post=views.save, fields=4_000, file=True),
    ],
    jobs=[WRITE_DOWN, OVERWRITE],
    search=[search.SEARCH],
    today=search.today,
    manual="looking-back",
)
