"""Registers the archive."""

from collections.abc import Iterator
from functools import partial

from hub.auth.audit import AuditAction, entries_about
from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.decisions.record.archive import views
from office.decisions.record.archive.jobs import DROP, PACK, forget, page_of
from office.decisions.record.archive.today import today
from office.decisions.record.archive.views import current_version
from office.kit.roles import RECORD_READERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.documents.hooks import MADE_SECRET
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import CHECKLIST, ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield the archive's step in the session's checklist.

    It is done once the session is closed and an up-to-date archive has been downloaded.
    """
    t = partial(text, request.user.language)
    done = context.meeting.session.stage is Stage.CLOSED and _was_downloaded(request, context)
    yield ChecklistItem(
        phase=Phase.ARCHIVE,
        title=t("archive.title"),
        detail=t("archive.step_done" if done else "archive.step_open"),
        act=t("archive.step_go"),
        path=page_of(context.number),
        done=done,
    )


def _was_downloaded(request: PageRequest, context: SessionContext) -> bool:
    """Return whether an up-to-date archive of the session has been downloaded.

    The server keeps neither the ZIP nor its job for long, so this asks the audit log.
    """
    exports = entries_about(request.site.auth, AuditAction.EXPORTED, f"session-{context.number}")
    version = current_version(request, context)
    # Earlier releases logged no version.
    return any(
        entry.detail.get("version", version) == version
        for entry in exports
        if "archive" in entry.detail and entry.at >= context.meeting.at
    )


SLICE = Slice(
    pages=[
        Page(f"{SESSION}/archive", RECORD_READERS, get=views.index, post=views.make),
        Page(f"{SESSION}/archive/{{part}}", RECORD_READERS, get=views.file),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "archive.title",
            f"{SESSION}/archive",
            after_opening=True,
            period=Period.AFTER,
            order=20,
        )
    ],
    jobs=[*PACK.values(), DROP],
    today=today,
    hooks=[MADE_SECRET.implement(forget), CHECKLIST.implement(checklist)],
    manual="archive",
)
