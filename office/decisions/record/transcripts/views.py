"""The speeches of a session with their texts, and one text beside its clip."""

from typing import NamedTuple
from urllib.parse import urlencode

from sqlalchemy import Connection, select
from starlette.responses import FileResponse, Response

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from office.decisions.record.account import Account
from office.decisions.record.loader import account_for
from office.decisions.record.recordings.queries import deleted_on
from office.decisions.record.recordings.rules import clock
from office.decisions.record.transcripts import operations, storage
from office.decisions.record.transcripts.jobs import WRITE_DOWN, untranscribed_clips
from office.decisions.record.transcripts.model import missing_requirement
from office.decisions.record.transcripts.player import demo_sound, player_of
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.replacing.offers import offers_query, read_offers
from office.decisions.record.transcripts.rules import runs, text_of
from office.decisions.record.transcripts.search import HAS_TEXT, path_of, transcript_status
from office.decisions.record.transcripts.speeches import Speech, speeches_of
from office.decisions.record.transcripts.tables import Origin, Transcript, transcripts
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.jobs.tables import State, jobs
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.sessions.session.access import SessionContext, get_session


class ListedTranscript(Transcript, frozen=True):
    has_text: bool


class TranscriptOverview(NamedTuple):
    speeches: list[Speech]
    item_titles: dict[str, str]
    rows: dict[str, ListedTranscript]
    written: int
    unchecked: list[Speech]
    machine: dict[str, object]
    error: UserError | None


def load_overview(request: PageRequest, context: SessionContext) -> TranscriptOverview:
    speeches, titles, error = [], {}, None
    try:
        account = account_for(request, context.number)
        speeches = list(speeches_of(account).values())
        titles = {id: item.title for id, item in account.items.items()}
    except UserError as refusal:  # recordings stay playable when the journal cannot be verified
        error = refusal
    rows, machine = (
        _list_transcripts(request.db, context),
        _recognition_state(request, context),
    )
    written = [speech for speech in speeches if speech.id in rows and rows[speech.id].has_text]
    unchecked = [speech for speech in written if rows[speech.id].confirmed_by is None]
    return TranscriptOverview(speeches, titles, rows, len(written), unchecked, machine, error)


def progress(request: PageRequest) -> Response:
    """Render how far the transcribing is, without replaying the journal."""
    context = get_session(request)
    machine = _recognition_state(request, context)
    return render_page(request, "transcripts/progress.html", context, machine=machine)


def show_speech(request: PageRequest) -> Response:
    return _speech_page(request, *_get_speech(request))


def save(request: PageRequest) -> Response:
    context, account, speech = _get_speech(request)
    player, path = player_of(request, context, speech), path_of(context.number)
    edits = []
    try:
        if request.form.get("act") == "again":
            operations.discard(request, speech)
        else:
            edits = operations.save_form(
                request, speech, player.seconds if player else speech.seconds
            )
    except UserError as error:
        return _speech_page(request, context, account, speech, error)
    query = {
        "at": parse_second(request.form.get("at", "")),
        **offers_query(request, account, edits),
    }
    return request.redirect(f"{path}/{speech.id}?{urlencode(query)}")


def sound(request: PageRequest) -> Response:
    _, _, speech = _get_speech(request)
    if (found := demo_sound(request, speech)) is None:
        raise UserError("transcripts.no_clip")
    return FileResponse(found.file, media_type="audio/mpeg")


def _get_speech(request: PageRequest) -> tuple[SessionContext, Account, Speech]:
    """Return the session, account and speech of the address. Refuse one that may have no text."""
    context = get_session(request)
    account = account_for(request, context.number)
    if (speech := speeches_of(account).get(request.path["speech"])) is None:
        raise UserError("transcripts.not_written")
    return context, account, speech


def _speech_page(
    request: PageRequest,
    context: SessionContext,
    account: Account,
    speech: Speech,
    error: UserError | None = None,
) -> Response:
    transcript = storage.find_transcript(request.db, context.number, speech.id)
    text, rows = (
        storage.passages_of(request.db, transcript),
        _list_transcripts(request.db, context),
    )
    machine = _recognition_state(request, context)
    deleted = deleted_on(request.db, context.number, speech.sitting)
    untouched = transcript is not None and operations.is_untouched(request.db, transcript)
    at = _start_second(request, text)
    begun = [id for id, words in text.items() if words[0].start <= at]
    confirmed = bool(text and transcript and transcript.confirmed_by)
    waiting = {key for key, entry in rows.items() if entry.has_text and not entry.confirmed_by}
    others = [key for key in speeches_of(account) if key in waiting - {speech.id}]
    return render_page(
        request,
        "transcripts/speech.html",
        context,
        422 if error else 200,
        refusal=error,
        account=account,
        deleted_on=deleted,
        speech=speech,
        row=transcript,
        confirmed=confirmed,
        machine=machine,
        passages={id: runs(words, doubting=not confirmed) for id, words in text.items()},
        plain={id: text_of(words) for id, words in text.items()},
        typed=operations.retyped(request.form),
        whole=request.form.get("whole", ""),
        untouched=untouched,
        following=min(others, key=lambda key: int(key) < int(speech.id), default=None),
        player=player_of(request, context, speech),
        at=at,
        offers=read_offers(request, account) if context.roles & RECORD_KEEPERS else {},
        current_passage=max(begun, default=min(text, default=None)),
    )


def _start_second(request: PageRequest, text: dict[int, list[Word]]) -> float:
    words = [word for passage in text.values() for word in passage]
    if "word" in request.query and (index := parse_id(request.query["word"])) < len(words):
        return words[index].start
    return parse_second((request.form or request.query).get("at", ""))


def render_page(
    request: PageRequest,
    template: str,
    context: SessionContext,
    status: int = 200,
    **values: object,
) -> Response:
    return render(
        request,
        template,
        status,
        held=context,
        path=path_of(context.number),
        standing=transcript_status,
        may_write=bool(context.roles & RECORD_KEEPERS),
        hall_time=localtime,
        text_of=text_of,
        clock=lambda seconds: clock(round(seconds * SECOND)),
        **values,
    )


def _list_transcripts(
    connection: Connection, context: SessionContext
) -> dict[str, ListedTranscript]:
    """Return a session's transcripts by speech, without the withheld ones."""
    query = select(transcripts, HAS_TEXT.label("has_text")).filter_by(session=context.number)
    query = query.where(transcripts.c.origin != Origin.WITHHELD)
    listed = fetch_all(connection, ListedTranscript, query)
    return {transcript.speech: transcript for transcript in listed}


def _recognition_state(request: PageRequest, context: SessionContext) -> dict[str, object]:
    """Return what keeps speech recognition from running, and the speeches that wait for it."""
    settings = request.site.auth.settings
    waiting = {clip.speech for clip in untranscribed_clips(request.db, settings, context.number)}
    state = request.db.scalar(select(jobs.c.state).filter_by(periodic=WRITE_DOWN.name))
    broken = waiting and state in (State.REFUSED, State.GIVEN_UP)
    lacks = missing_requirement(settings) or ("working" if broken else "")
    return {"lacks": lacks, "waiting": set() if lacks else waiting}


def parse_second(raw_value: str) -> float:
    """Return a typed second within a clip, or 0 for anything else."""
    try:
        return round(float(raw_value), 2) if 0 <= float(raw_value) < 86_400 else 0.0
    except ValueError:
        return 0.0
