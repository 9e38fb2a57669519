"""Registers the inbox's pages and tracks."""

from office.casework.letters.from_petition import PETITION_WRITER
from office.casework.letters.sealing import LETTER_ENTERED
from office.kit.hooks import SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.slice import Area, Entry, Page, Slice
from office.public.citizen_inbox import erased_mentions, erasure, item_views, senders, views
from office.public.citizen_inbox.jobs import CLOSE_ENDED
from office.public.citizen_inbox.operations import erase_secrets
from office.public.citizen_inbox.rules import PATH
from office.public.citizen_inbox.tracks import TRACKS
from office.public.delegate_messages.access import CLERKS
from office.public.submissions.targets import ERASING_SENDER, REPORTER_ERASED
from office.public.submissions.tracks import SUBMISSION_TRACKS

STAFF, ONE = OFFICE_ONLY.allowed, f"{PATH}/{{id}}"

SLICE = Slice(
    pages=[
        Page(PATH, STAFF, views.index, views.switch),
        Page(f"{PATH}/find", STAFF, post=views.find),
        Page(ONE, STAFF, item_views.page, item_views.page),
        Page(f"{ONE}/look", STAFF, post=item_views.look),
        Page(f"{ONE}/files/{{file}}", STAFF, item_views.download),
        Page(f"{ONE}/reopen", STAFF, post=item_views.reopen),
        Page(f"{ONE}/take", CLERKS, post=item_views.take),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "citizen_inbox.title",
            PATH,
            views.count_waiting,
            order=1,
            tab="citizen_inbox.tab",
        )
    ],
    jobs=[CLOSE_ENDED, erased_mentions.MEND],
    today=views.today,
    hooks=[
        SUBMISSION_TRACKS.implement(list(TRACKS.values())),
        SECTIONS.implement(
            [
                Section(slot, "citizen_inbox/parts.html", "origin", views.origin_of)
                for slot in (Slot.PETITION, Slot.LETTER, Slot.CASE)
            ]
        ),
        SUBJECTS_ERASED.implement(erase_secrets),
        PETITION_WRITER.implement(senders.petition_writer),
        LETTER_ENTERED.implement(senders.letter_entered),
        ERASING_SENDER.implement(erased_mentions.erasing_sender),
        REPORTER_ERASED.implement(erasure.reporter_erased),
    ],
    manual="citizen-inbox",
)
