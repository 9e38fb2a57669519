"""The page on which any speech and any vote of a sitting can be heard and seen again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import quote

from starlette.responses import JSONResponse, Response

from db.engine import write
from hub.auth.audit import Act, note
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.meeting.kinds import Stage
from hub.meeting.media.clips import FLOOR, HALF_HEIGHT, Made, Subject, Wanted, waveform
from hub.web.rendering import dressed
from office.kit.download import download
from office.kit.rendering import show
from office.kit.roles import RECORDING
from office.session.recordings.rules import by_item, clock, file_name, film_of
from office.session.recordings.secrecy import open_shelf
from office.session.recordings.shelf import Shelf
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from hub.meeting.media.clips import Film, Plan, Progress
    from hub.meeting.state.meeting import Sitting
    from hub.web.asking import Ask

TYPES = {
    "mp3": "audio/mpeg",
    "opus": "audio/ogg; codecs=opus",
    "svg": "image/svg+xml",
    "webm": "video/webm",
}
DRAWN: dict[str, Any] = {"clock": clock, "waveform": waveform, "high": 2 * HALF_HEIGHT}


class ClipRow(NamedTuple):
    """One clip as the page shows it."""

    at: str  # when it began, on the hall's clock
    wanted: Wanted
    made: Made | None
    film: tuple[Film, float] | None

    @property
    def problem(self) -> str:
        """Why it can't be heard, or nothing."""
        return self.made.problems[0] if self.made and self.made.problems else ""


class Found(NamedTuple):
    """The sitting a page is about."""

    held: Held
    sitting: Sitting
    shelf: Shelf

    @property
    def path(self) -> str:
        """Where its pages are."""
        return f"{self.held.path}/recordings/{quote(self.sitting.id, safe='')}"


def front(ask: Ask) -> Response:
    """Show the latest sitting that was recorded, else the first one."""
    found = held(ask)
    sittings = found.meeting.sittings
    settings = ask.site.doors.settings
    recorded = [one for one in sittings if Shelf.of(settings, found.number, one).is_there]
    chosen = recorded[-1] if recorded else next(iter(sittings), None)
    if chosen is None:
        return show(ask, "recordings/front.html", held=found, page="recordings", found=None)
    return _shown(ask, Found(found, sittings[chosen], open_shelf(ask, found, chosen)))


def one(ask: Ask) -> Response:
    """Show one sitting."""
    return _shown(ask, _found(ask))


def _shown(ask: Ask, found: Found) -> Response:
    plan, progress = found.shelf.plan(), found.shelf.progress()
    wanted = plan.wanted if plan else ()
    lines = _lines(found, wanted, progress)
    playing = lines.get(ask.query.get("play", ""))
    return show(
        ask,
        "recordings/front.html",
        held=found.held,
        page="recordings",
        found=found,
        plan=plan,
        progress=progress,
        said=_said(ask, progress),
        groups=[(title, [lines[one.id] for one in part]) for title, part in by_item(wanted)],
        playing=playing if playing and playing.film else None,
        floor=found.shelf.file(FLOOR),
        sums=_sums(wanted),
        may_make=bool(RECORDING & found.held.roles),
        who_what={
            key: f"{line.wanted.speaker or line.wanted.title}" for key, line in lines.items()
        },
        **DRAWN,
    )


def _lines(
    found: Found, wanted: tuple[Wanted, ...], progress: Progress | None
) -> dict[str, ClipRow]:
    """Return the clips with what there is of them, by their names."""
    hours = found.held.meeting.hours
    return {
        one.id: ClipRow(
            f"{hall_time(hours.of(one.began)):%H:%M %d/%m/%Y}",
            one,
            found.shelf.clip(one.id),
            film_of(progress, one),
        )
        for one in wanted
    }


def _sums(wanted: tuple[Wanted, ...]) -> dict[str, str]:
    speeches = [one for one in wanted if one.subject is Subject.SPEECH]
    return {
        "speeches": str(len(speeches)),
        "votes": str(len(wanted) - len(speeches)),
        "length": clock(sum(one.length for one in speeches)),
    }


def _said(ask: Ask, progress: Progress | None) -> str:
    """Return in words how far the making is."""
    if progress is None:
        return text(ask.here.language, "office.recordings_waiting")
    key = f"office.recordings_step_{progress.step}"
    return text(ask.here.language, key, done=progress.done, total=progress.total)


def how_far(ask: Ask) -> Response:
    """Tell the page how far the making is; it asks every few seconds."""
    found = _found(ask)
    progress = found.shelf.progress()
    told = {
        "over": progress is not None and progress.over and not found.shelf.asked,
        "done": progress.done if progress else 0,
        "total": progress.total if progress else 1,
        "said": _said(ask, progress),
    }
    return dressed(ask.site, ask.here, JSONResponse(told))


def make(ask: Ask) -> Response:
    """Ask for the sitting to be cut again, or at once."""
    found = _found(ask)
    if found.sitting.stage is not Stage.CLOSED or not found.shelf.is_there:
        raise Refused("doors.no_page")
    found.shelf.request_clips()
    return ask.go(f"{found.path}?asked")


def file(ask: Ask) -> Response:
    """Hand out sound or picture, any part of it; what is kept outside the house is noted."""
    found = _found(ask)
    name = ask.path["file"]
    lies, plan = found.shelf.file(name), found.shelf.plan()
    if lies is None or plan is None:
        raise Refused("doors.no_page")
    kept = None
    if "download" in ask.query:
        kept = _kept_as(plan, name)
        with write(ask.site.doors.engine) as connection:
            subject = f"session-{found.held.number}"
            note(connection, Act.EXPORTED, ask.by, subject, ask.now, recording=kept)
    media_type = TYPES[name.rpartition(".")[2]]
    return download(ask, lies, kept or name, inline=kept is None, media_type=media_type)


def _kept_as(plan: Plan, name: str) -> str:
    clip, _, kind = name.rpartition(".")
    wanted = next((one for one in plan.wanted if one.id == clip), None)
    return file_name(wanted, plan, kind) if wanted else f"{plan.day} {name}"


def _found(ask: Ask) -> Found:
    found = held(ask)
    sitting = found.meeting.sittings.get(ask.path.get("sitting", ""))
    if sitting is None:
        raise Refused("doors.no_page")
    return Found(found, sitting, open_shelf(ask, found, sitting.id))
