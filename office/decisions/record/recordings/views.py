"""The page on which any speech and any vote of a sitting can be heard, read and seen again."""

from datetime import date
from typing import Any, NamedTuple

from starlette.responses import JSONResponse, Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Stage
from hub.meeting.media.clips import (
    FLOOR,
    HALF_HEIGHT,
    Film,
    Made,
    Plan,
    Progress,
    Subject,
    Wanted,
    waveform,
)
from hub.web.rendering import with_cookies
from hub.web.requests import PageRequest
from office.decisions.record.recordings.context import SittingContext
from office.decisions.record.recordings.queries import deleted_on
from office.decisions.record.recordings.rules import by_item, clock, file_name, film_of
from office.decisions.record.recordings.secrecy import open_shelf
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.search import transcript_status
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.views import TranscriptOverview, load_overview
from office.kit.download import download
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import format_value
from office.kit.text import format_timestamp
from office.sessions.session.access import SessionContext, get_session

TYPES = {
    "mp3": "audio/mpeg",
    "opus": "audio/ogg; codecs=opus",
    "svg": "image/svg+xml",
    "webm": "video/webm",
}
DRAWN: dict[str, Any] = {
    "clock": clock,
    "time_of": format_timestamp,
    "waveform": waveform,
    "high": 2 * HALF_HEIGHT,
}


class ClipRow(NamedTuple):
    at: str  # when it began, on the hall's clock
    wanted: Wanted
    made: Made | None
    film: tuple[Film, float] | None

    @property
    def problem(self) -> str:
        """Why it can't be heard, or nothing."""
        return self.made.problems[0] if self.made and self.made.problems else ""


class PlaybackRow(NamedTuple):
    """A vote or a speech. A speech may have a clip, a transcript or both."""

    began: int  # on the hall's clock
    item: str
    item_title: str
    clip: ClipRow | None
    speech: Speech | None


def index(request: PageRequest) -> Response:
    session = get_session(request)
    texts = load_overview(request, session)
    chosen = request.path.get("sitting") or _default_sitting(request, session, texts)
    if chosen is None:
        return render(request, "recordings/front.html", held=session, texts=texts, found=None)
    sitting = or_404(session.meeting.sittings.get(chosen))
    context = SittingContext(session, sitting, open_shelf(request, session, chosen))
    plan, progress = context.shelf.plan(), context.shelf.progress()
    wanted = plan.wanted if plan else ()
    lines = _clip_rows(context, wanted, progress)
    playing = lines.get(request.query.get("play", ""))
    return render(
        request,
        "recordings/front.html",
        held=context.held,
        found=context,
        plan=plan,
        deleted_on=_deleted_on(request, context),
        progress=progress,
        said=_describe_progress(request, progress),
        groups=by_item(_rows(context, lines, texts)),
        texts=texts,
        standing=transcript_status,
        playing=playing if playing and playing.film else None,
        floor=context.shelf.file(FLOOR),
        sums=_sums(wanted),
        may_make=bool(RECORD_KEEPERS & context.held.roles),
        who_what={
            key: f"{line.wanted.speaker or line.wanted.title}" for key, line in lines.items()
        },
        **DRAWN,
    )


def _default_sitting(
    request: PageRequest, session: SessionContext, texts: TranscriptOverview
) -> str | None:
    """Prefer the sitting in the query, then one with texts to check, then the last with content."""
    sittings = session.meeting.sittings
    if (asked := request.query.get("sitting", "")) in sittings:
        return asked
    if texts.unchecked:
        return texts.unchecked[0].sitting
    spoken_in = {speech.sitting for speech in texts.speeches}
    for id in reversed(list(sittings)):
        if (
            id in spoken_in
            or RecordingFolder.of(request.site.auth.settings, session.number, id).is_there
        ):
            return id
    return next(iter(sittings), None)


def _rows(
    context: SittingContext, clips: dict[str, ClipRow], texts: TranscriptOverview
) -> list[PlaybackRow]:
    speeches = {
        speech.id: speech for speech in texts.speeches if speech.sitting == context.sitting.id
    }
    rows = []
    for clip in clips.values():
        wanted = clip.wanted
        speech = speeches.pop(wanted.of, None) if wanted.subject is Subject.SPEECH else None
        began = context.held.meeting.hours.of(wanted.began)
        rows.append(PlaybackRow(began, wanted.item, wanted.item_title, clip, speech))
    for speech in speeches.values():
        began = round(speech.began.timestamp() * SECOND)
        title = texts.item_titles.get(speech.item, "")
        rows.append(PlaybackRow(began, speech.item, title, None, speech))
    return sorted(rows, key=lambda row: row.began)


def _clip_rows(
    context: SittingContext, wanted: tuple[Wanted, ...], progress: Progress | None
) -> dict[str, ClipRow]:
    hours = context.held.meeting.hours
    return {
        entry.id: ClipRow(
            format_timestamp(hours.of(entry.began)),
            entry,
            context.shelf.clip(entry.id),
            film_of(progress, entry),
        )
        for entry in wanted
    }


def _sums(wanted: tuple[Wanted, ...]) -> dict[str, str]:
    """Return how many speeches and votes have clips, and the speeches' total length."""
    speeches = [entry for entry in wanted if entry.subject is Subject.SPEECH]
    return {
        "speeches": str(len(speeches)),
        "votes": str(len(wanted) - len(speeches)),
        "length": clock(sum(speech.length for speech in speeches)),
    }


def _describe_progress(request: PageRequest, progress: Progress | None) -> str:
    if progress is None:
        return text(request.user.language, "office.recordings_waiting")
    key = f"office.recordings_step_{progress.step}"
    return text(request.user.language, key, done=progress.done, total=progress.total)


def show_progress(request: PageRequest) -> Response:
    """Return as JSON how far the cutting is. The page asks every few seconds."""
    context = _get_sitting(request)
    progress = context.shelf.progress()
    payload = {
        "over": progress is not None and progress.over and not context.shelf.asked,
        "done": progress.done if progress else 0,
        "total": progress.total if progress else 1,
        "said": _describe_progress(request, progress),
    }
    return with_cookies(request.site, request.user, JSONResponse(payload))


def make(request: PageRequest) -> Response:
    """Ask for the sitting to be cut again, or at once."""
    context = _get_sitting(request)
    if context.sitting.stage is not Stage.CLOSED or not context.shelf.is_there:
        raise NotFound
    context.shelf.request_clips()
    return request.redirect(f"{context.path}?asked")


def file(request: PageRequest) -> Response:
    """Send an audio or video file, or a range of it. A download is written to the audit log."""
    context = _get_sitting(request)
    name = request.path["file"]
    path, plan = context.shelf.file(name), context.shelf.plan()
    if day := _deleted_on(request, context):
        raise UserError("recordings.deleted", day=format_value(day))
    if path is None or plan is None:
        raise NotFound
    download_name = None
    if "download" in request.query:
        download_name = _download_name(plan, name)
        with write(request.site.auth.engine) as connection:
            subject = f"session-{context.held.number}"
            record_audit(
                connection,
                AuditAction.EXPORTED,
                request.acting_user,
                subject,
                request.now,
                recording=download_name,
            )
    media_type = TYPES[name.rpartition(".")[2]]
    return download(
        request, path, download_name or name, inline=download_name is None, media_type=media_type
    )


def _deleted_on(request: PageRequest, context: SittingContext) -> date | None:
    """Return the day on which a sitting's recording was deleted, unless it has been restored."""
    if context.shelf.is_there:
        return None
    return deleted_on(request.db, context.held.number, context.sitting.id)


def _download_name(plan: Plan, name: str) -> str:
    clip, _, kind = name.rpartition(".")
    wanted = next((entry for entry in plan.wanted if entry.id == clip), None)
    return file_name(wanted, plan, kind) if wanted else f"{plan.day} {name}"


def _get_sitting(request: PageRequest) -> SittingContext:
    """Return the sitting that the address names, with its recording, or raise NotFound."""
    context = get_session(request)
    sitting = or_404(context.meeting.sittings.get(request.path.get("sitting", "")))
    return SittingContext(context, sitting, open_shelf(request, context, sitting.id))
