"""Takes a resolution back from Word. Each changed paragraph becomes an edit with a reason."""

from collections.abc import Sequence

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.decisions.record.resolutions import views
from office.decisions.record.resolutions.access import visit
from office.decisions.record.resolutions.actions import LONGEST_REASON, new_edit, recipient_names
from office.decisions.record.resolutions.adopted import build_preview
from office.decisions.record.resolutions.store import store_text
from office.decisions.record.resolutions.tables import resolutions
from office.decisions.record.resolutions.text.final_text import Edit
from office.decisions.record.resolutions.text.word_edits import edits_from
from office.kit.changes import Change
from office.papers.paperwork.file_changes import FileChange, apply_changes
from office.papers.paperwork.word import ChosenChanges, WordTarget, take_upload
from office.text.official.document import Block, Official, Picture

_VOTED = ("resolutions.person_fixed", "resolutions.verdict_fixed")


class _ResolutionTarget(WordTarget):
    needs_reason = True
    least_shared = 0.35

    def __init__(self, request: PageRequest) -> None:
        self.request, self.session = request, visit(request)
        if not self.session.may_write:
            raise UserError("doors.not_allowed")
        self.resolution = self.session.requested(request)
        self.path = self.resolution.path

    def load(self, connection: Connection) -> Official:
        """Return the resolution as a paper, or refuse if it is locked or has no text."""
        self.resolution = resolution = self.session.reload_for_change(self.request, connection)
        if resolution.locked or not (resolution.draft and resolution.row):
            raise UserError("resolutions.locked" if resolution.locked else "resolutions.not_now")
        return build_preview(resolution)

    def refusal(self, change: FileChange) -> str:
        """Return why a change in the file cannot be taken, as a catalogue key; else nothing."""
        if change.part != "body":
            return ""
        if change.old_text == change.new_text or isinstance(change.new, Picture):
            return "resolutions.words_only"
        try:
            blocks = apply_changes(self.resolution.official().blocks, [change])
            self._edits(blocks, Edit(number=self.resolution.next_edit, reason="", by="", at=0))
        except UserError as error:
            # An added clause moves the numbers below it, so it may be whole only with others.
            if error.reason in _VOTED or self._is_from_journal(change):
                return error.reason.replace("line_fixed", "journal_fixed")
        return ""

    def _is_from_journal(self, change: FileChange) -> bool:
        """Return whether a change is in, or right after, a paragraph that cannot be edited.

        Those are added from the session's record, such as the sentence on adoption.
        """
        editable = [fragment.block for fragment in self.resolution.revised.fragments]
        above = self.resolution.official().blocks[max(0, change.at - 1)]
        return (change.old or above) not in editable

    def _edits(self, blocks: Sequence[Block], first: Edit) -> list[Edit]:
        """Return the edits that turn the text into `blocks`, numbered and reasoned as `first`."""
        return edits_from(
            blocks, self.resolution.revised.fragments, self.resolution.as_printed, first
        )

    def store(self, tx: Change, taken: ChosenChanges) -> None:
        resolution = self.resolution
        id = resolution.row.id if resolution.row else 0
        edits = self._edits(taken.blocks, new_edit(self.request, resolution.next_edit))
        store_text(tx.connection, id, edits=[*resolution.edits, *edits])
        if taken.title:
            store_text(tx.connection, id, title=within(taken.title, LONGEST_REASON))
        if taken.recipients:
            tx.update(resolutions, id, recipients=recipient_names(taken.recipients))


def upload(request: PageRequest) -> Response:
    target = _ResolutionTarget(request)
    try:
        return take_upload(request, target, f"{target.path}/difference")
    except UserError as error:
        return views.index(request, error)
