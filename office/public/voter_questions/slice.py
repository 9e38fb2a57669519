"""Registers the queue of voters' questions, and the page of those passed to a delegate."""

from msgspec.structs import replace

from hub.web.access import SEAT_DOOR
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.live.sockets import changes_page
from office.kit.roles import DELEGATES, RECORD_KEEPERS
from office.kit.slice import SESSION, Page, Slice
from office.public.submissions.tracks import SUBMISSION_TRACKS
from office.public.voter_questions import delegate_views, question_views, summary, today, views
from office.public.voter_questions.jobs import CLOSE, ERASE
from office.public.voter_questions.rules import OWN_PATH
from office.public.voter_questions.tables import questions
from office.public.voter_questions.track import TRACK

QUEUE = f"{SESSION}/voter-questions"

SLICE = Slice(
    pages=[
        Page(QUEUE, RECORD_KEEPERS, views.queue, views.act, fields=views.PAGE_SIZE + 10),
        changes_page(f"{QUEUE}/changes", RECORD_KEEPERS, questions.name),
        Page(f"{QUEUE}/new", RECORD_KEEPERS, views.hotline, views.hotline),
        Page(f"{QUEUE}/chair", delegate_views.AT_DESK, delegate_views.for_desk),
        Page(f"{QUEUE}/summary", RECORD_KEEPERS, summary.page),
        Page(f"{QUEUE}/summary/pdf", RECORD_KEEPERS, summary.pdf),
        Page(
            f"{QUEUE}/{{id}}", RECORD_KEEPERS, question_views.question_page, question_views.decide
        ),
        Page(f"{QUEUE}/{{id}}/separate", RECORD_KEEPERS, post=question_views.separate),
        Page(OWN_PATH, DELEGATES, delegate_views.own_questions, doors=SEAT_DOOR),
        replace(changes_page(f"{OWN_PATH}/changes", DELEGATES, questions.name), doors=SEAT_DOOR),
    ],
    jobs=[CLOSE, ERASE],
    today=today.today,
    hooks=[
        SECTIONS.implement(
            [Section(Slot.PREPARATION, "voter_questions/parts.html", "link", today.link_to_queue)]
        ),
        SUBMISSION_TRACKS.implement([TRACK]),
    ],
    manual="voter-questions",
)
