"""Sessions, votes, speeches and delegates as records. The constants are the columns of CSV.

`unreached` says why a present delegate's vote is missing, such as a lost connection. The `_ADDED`
columns came in later releases, and follow `url`.
"""

from collections.abc import Iterator

from hub.catalogue import LANGUAGES
from hub.meeting.kinds import Unreached
from hub.verifiable.record import NOTICE
from office.public.publishing.sessions.public import (
    CHOICES,
    Session,
    TermRecord,
    Vote,
    round_of,
    terms_of,
    word_result,
)
from portal.opendata.formats import DataRecord, pick_fields
from portal.opendata.outcome_records import correction_of
from portal.opendata.published import PublicData

SESSION = "id name council term number kind venue starts ends stage mark version published"
ITEM = "session id place title kind sitting parent stage presenter minutes started_at vote"
SPEECH = "session id sitting item kind speaker title group delegate at seconds text confirmed"
DELEGATE = "key name title group constituency attended sittings in_office"
MEETING = "key kind title day starts ends venue place online group hosts cancelled"
BALLOT = "session vote delegate name group choice"
CANDIDATE = "session vote name posts outcome mark count"
_SITTING = "id title starts ends stage closed opened_at closed_at present total"
_DOCUMENT = "id item kind number day title body pages size"
_QUESTION = "id item subject asker delegate office asked answered in_writing due received"
_VOTE = "session id item title form at rule rule_id total present needed passed digest"
_COUNTS = (*CHOICES, "invalid")
VOTE = " ".join((_VOTE, *_COUNTS))
BOX = "unissued box_code notice"
VOTE_ADDED = " ".join((BOX, *Unreached, "term kind items round status summary"))
CANDIDATE_ADDED = "term post round"
BALLOT_ADDED = "unreached term"
DELEGATE_ADDED = "term term_attended term_sittings"
ACTIVITY = "delegate name term attended sittings speeches votes"


def session(public: PublicData, held: Session) -> DataRecord:
    return public.record(held, SESSION) | {
        "sittings": [pick_fields(sitting, _SITTING) for sitting in held.sittings],
        "agenda": [public.record(item, ITEM) for item in held.agenda],
        "documents": [
            public.record(document, _DOCUMENT) | correction_of(document.correction)
            for document in held.documents
        ],
        "questions": [public.record(question, _QUESTION) for question in held.questions],
        "overturned_votes": [
            _overturned(public, held, vote)
            for _, vote in public.overturned
            if vote.session == held.id
        ],
    }


def _overturned(public: PublicData, held: Session, vote: Vote) -> DataRecord:
    """Return the record of an annulled or replaced vote, which has no result and no figures."""
    summary = word_result(LANGUAGES[0], held, vote, overturned=True).summary
    named = pick_fields(vote, "session id item title form at")
    marked = {"status": "overturned", "summary": summary}
    return named | {"url": public.url(vote.place_in_list)} | described(held, vote) | marked


def sessions(public: PublicData) -> list[DataRecord]:
    return [session(public, entry) for entry in public.sessions]


def agenda(public: PublicData) -> list[DataRecord]:
    return [
        public.record(item, ITEM) | {"term": entry.term}
        for entry in public.sessions
        for item in entry.agenda
    ]


def speeches(public: PublicData) -> list[DataRecord]:
    return [
        public.record(speech, SPEECH) | {"term": entry.term}
        for entry in public.sessions
        for speech in entry.speeches
    ]


def delegates(public: PublicData) -> Iterator[DataRecord]:
    """Yield each delegate's record.

    `attended` and `sittings` count all terms, and the fields that begin with `term` their latest.
    """
    for delegate in public.delegates:
        last, *_ = terms_of(public.terms, public.current_term, delegate)
        figures = {
            "term_attended": last.attended[delegate.key],
            "term_sittings": last.sittings[delegate.key],
        }
        yield public.record(delegate, DELEGATE) | {"term": last.term} | figures


def activity(public: PublicData) -> Iterator[DataRecord]:
    for delegate in public.delegates:
        for record in terms_of(public.terms, public.current_term, delegate):
            names = {"delegate": delegate.key, "term": record.term}
            yield public.record(delegate, "name") | names | _figures(record, delegate.key)


def _figures(record: TermRecord, key: str) -> DataRecord:
    return {
        "attended": record.attended[key],
        "sittings": record.sittings[key],
        "speeches": record.speeches[key],
        "votes": record.votes[key],
    }


def meetings(public: PublicData) -> list[DataRecord]:
    return [
        public.record(meeting, MEETING) | {"moved": bool(meeting.moved)}
        for meeting in public.meetings
    ]


def votes(public: PublicData) -> Iterator[DataRecord]:
    for held, vote in public.votes:
        counts = {count: vote.counts.get(count, 0) if vote.counts else None for count in _COUNTS}
        unreached = {why.value: vote.unreached.get(why, 0) for why in Unreached}
        box = dict.fromkeys(BOX.split()) | box_of(vote)
        yield (
            public.record(vote, _VOTE)
            | counts
            | box
            | unreached
            | {"term": held.term}
            | described(held, vote)
        )
    empty = dict.fromkeys(f"{VOTE} {VOTE_ADDED}".split())
    for held, vote in public.overturned:
        yield empty | {"term": held.term} | _overturned(public, held, vote)


def described(held: Session, vote: Vote) -> DataRecord:
    """Return the fields that say what a vote was on and whether it still stands.

    A session that was published by an older release has no kind or items.
    """
    description = vote.description
    return {
        "kind": description.kind.value if description else None,
        "items": list(description.items) if description else None,
        "round": round_of(description) or None,
        "status": "partly_replaced" if vote.partly_replaced else "stands",
        "summary": word_result(LANGUAGES[0], held, vote).summary,
    }


def candidates_of(vote: Vote) -> Iterator[DataRecord]:
    """Yield each person on a ballot; in an election, with the post stood for and its round."""
    lines = vote.description.lines if vote.description else ()
    for place, candidate in enumerate(vote.candidates):
        stood = pick_fields(lines[place], "post round") if lines else {"post": None, "round": None}
        yield pick_fields(candidate, "name posts counts outcome") | stood


def box_of(vote: Vote) -> DataRecord:
    """Return the ballot box's code and related fields of a verifiable vote, or {} for any other."""
    return pick_fields(vote, "unissued box_code") | {"notice": NOTICE} if vote.box_code else {}


def candidates(public: PublicData) -> Iterator[DataRecord]:
    """Yield one record for each count of each candidate. `mark` names the counted choice."""
    for held, vote in public.votes:
        for candidate, record in zip(vote.candidates, candidates_of(vote), strict=True):
            who = _of_vote(public, held, vote) | record
            yield from (
                who | {"mark": mark, "count": count} for mark, count in candidate.counts.items()
            )


def ballots_of(public: PublicData, held: Session, vote: Vote) -> Iterator[DataRecord]:
    """Yield each delegate's choice in a vote; nothing unless the names are public."""
    shared = _of_vote(public, held, vote)
    for key, choice in (vote.names or {}).items():
        who = pick_fields(held.delegate_by_key[key], "name group")
        own = {"delegate": key, "choice": choice, "unreached": vote.unreached_names.get(key)}
        yield shared | who | own


def ballots(public: PublicData) -> Iterator[DataRecord]:
    for held, vote in public.votes:
        yield from ballots_of(public, held, vote)


def _of_vote(public: PublicData, held: Session, vote: Vote) -> DataRecord:
    return {
        "session": vote.session,
        "term": held.term,
        "vote": vote.id,
        "url": public.url(vote.path),
    }
