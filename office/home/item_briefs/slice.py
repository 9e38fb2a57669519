"""Registers the briefs, the one-page digests of agenda items."""

from msgspec.structs import replace

from hub.web.access import SEAT_DOOR
from office.casework.petitions.likeness.belongings import PART_REJOINED
from office.home.item_briefs import operations, views
from office.home.item_briefs.extracts import PREPARE, prepare_issued
from office.home.item_briefs.operations import follow_rejoined
from office.kit.changes import CHANGED
from office.kit.live.sockets import changes_page
from office.kit.slice import MY, SESSION, Page, Slice
from office.sessions.documents.access import GUESTS, KEEPERS, MEMBERS, READERS
from office.sessions.documents.closed import closed_marker
from office.sessions.documents.hooks import FILE_ERASED, MADE_SECRET

CHANGES = changes_page(
    f"{MY}/briefs/{{session}}/changes",
    MEMBERS | GUESTS,
    ("document", "brief_", "proceedings_target"),
    read_state=closed_marker,
)

SLICE = Slice(
    pages=[
        Page("/shelf/brief", READERS, get=views.for_tablet, doors=SEAT_DOOR),
        Page(f"{MY}/briefs/{{session}}", MEMBERS | GUESTS, views.for_delegate, doors=SEAT_DOOR),
        Page(f"{MY}/briefs/{{session}}/pdf", MEMBERS | GUESTS, views.booklet, doors=SEAT_DOOR),
        replace(CHANGES, doors=SEAT_DOOR),
        Page(f"{SESSION}/documents/briefs", KEEPERS, views.preview, views.edit),
        Page(f"{SESSION}/documents/briefs/pdf", KEEPERS, views.handout),
    ],
    jobs=[PREPARE],
    hooks=[
        CHANGED.implement(prepare_issued),
        FILE_ERASED.implement(operations.forget_erased),
        MADE_SECRET.implement(operations.forget_item),
        PART_REJOINED.implement(follow_rejoined),
    ],
    manual="briefs",
)
