"""Registers consultations on draft resolutions."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.public.consultations import (
    comment_views,
    operations,
    pairing_views,
    secrecy,
    summary,
    summary_views,
    today,
    views,
)
from office.public.consultations.access import ANSWER, PATH
from office.public.consultations.track import TRACK
from office.public.submissions.tracks import SUBMISSION_TRACKS
from office.sessions.documents.hooks import FILE_ERASED, MADE_SECRET

ONE = f"{PATH}/{{id}}"
BULK_FIELDS = comment_views.PAGE_SIZE + 20

SLICE = Slice(
    pages=[
        Page(PATH, ANSWER.allowed, get=views.index),
        Page(f"{PATH}/new", ORGANIZERS, get=views.new, post=views.new),
        Page(ONE, ANSWER.allowed, comment_views.index, comment_views.act, fields=BULK_FIELDS),
        Page(f"{ONE}/edit", ORGANIZERS, get=views.edit, post=views.edit),
        Page(f"{ONE}/draft", ORGANIZERS, get=views.draft, post=views.act),
        Page(f"{ONE}/draft/{{number}}", ORGANIZERS, get=views.edit_part, post=views.edit_part),
        Page(f"{ONE}/comments/new", ORGANIZERS, comment_views.enter, comment_views.enter),
        Page(f"{ONE}/comments/{{comment}}", ORGANIZERS, comment_views.edit, comment_views.edit),
        Page(
            f"{ONE}/pairing",
            ORGANIZERS,
            pairing_views.show,
            pairing_views.confirm,
            fields=pairing_views.MAX_FIELDS,
        ),
        Page(f"{ONE}/summary", ANSWER.allowed, summary_views.show, summary_views.publish_summary),
        Page(f"{ONE}/summary/{{format}}", ANSWER.allowed, get=summary_views.as_file),
    ],
    entries=[
        Entry(Area.PORTAL, "consultations.new", f"{PATH}/new", action=True),
        Entry(
            Area.PORTAL,
            "consultations.title",
            PATH,
            today.count,
            outside=6,
            shown=today.has_any,
            order=3,
        ),
    ],
    jobs=[summary.ISSUE],
    today=today.today,
    hooks=[
        SUBMISSION_TRACKS.implement([TRACK]),
        UNIT_MERGED.implement(operations.hand_over),
        MADE_SECRET.implement(secrecy.on_made_secret),
        FILE_ERASED.implement(secrecy.on_erased),
    ],
    manual="consultations",
)
