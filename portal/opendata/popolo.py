"""Persons, posts and votes in Popolo, which parliamentary monitoring sites read."""

from collections.abc import Iterator
from hashlib import sha256

from office.public.publishing.sessions.public import Delegate, Session, Vote
from portal.opendata.formats import DataRecord, pick_fields
from portal.opendata.published import PublicData
from portal.opendata.session_records import box_of, candidates_of, described

COUNCIL = "council"
ROLE = "Đại biểu"
OPTIONS = {"for": "yes", "against": "no", "not_voted": "not voting"}  # the others are alike
RESULTS = {True: "pass", False: "fail", None: None}


def popolo(public: PublicData) -> DataRecord:
    groups = dict.fromkeys(delegate.group for delegate in _seated(public) if delegate.group)
    bodies = dict.fromkeys(session.body for session in public.sessions if session.body)
    council = {"id": COUNCIL, "name": public.council, "classification": "legislature"}
    return {
        "persons": persons(public),
        "organizations": [council, *map(_group, groups), *map(_body, bodies)],
        "posts": posts(public),
        "memberships": list(_memberships(public)),
        "events": [_event(public, session) for session in public.sessions],
        "motions": [_motion(session, vote) for session, vote in public.votes],
        "vote_events": vote_events(public),
    }


def _seated(public: PublicData) -> list[Delegate]:
    """Return today's delegates, then those of each session from the latest back."""
    return [
        *public.delegates,
        *(delegate for session in public.sessions for delegate in session.delegates),
    ]


def persons(public: PublicData) -> list[DataRecord]:
    return [
        {"id": delegate.key, "name": delegate.name, "summary": delegate.title}
        | _sourced(public, delegate.path)
        for delegate in public.delegates
    ]


def posts(public: PublicData) -> list[DataRecord]:
    latest = {delegate.group: delegate for delegate in reversed(_seated(public))}
    return list(map(_post, latest.values()))


def vote_events(public: PublicData) -> list[DataRecord]:
    return [vote_event(public, session, vote) for session, vote in public.votes]


def vote_event(public: PublicData, session: Session, vote: Vote) -> DataRecord:
    """Return a vote as Popolo's vote event.

    Popolo has no words for a quorum or a list of candidates, so those fields are ours.
    """
    counts = [
        {"option": OPTIONS.get(value, value), "value": count}
        for value, count in vote.counts.items()
    ]
    motion = _motion(session, vote)
    return {
        "id": f"vote-{session.id}-{vote.id}",
        "identifier": vote.id,
        **{
            value: motion[value]
            for value in ("organization_id", "legislative_session_id", "result")
        },
        "motion_id": motion["id"],
        "motion": {"id": motion["id"], "text": vote.title},
        "classification": vote.form,
        "term": session.term,
        "end_date": vote.at,
        "counts": counts,
        "votes": [
            _vote(session.delegate_by_key[key], choice, vote.unreached_names.get(key))
            for key, choice in (vote.names or {}).items()
        ],
        "candidates": list(candidates_of(vote)),
        **described(session, vote),
        **pick_fields(vote, "total present needed digest"),
        **box_of(vote),
        **({"unreached": vote.unreached} if vote.unreached else {}),
        **({"partly_replaced": True} if vote.partly_replaced else {}),
        **_sourced(public, vote.path),
    }


def _vote(delegate: Delegate, choice: str, unreached: str | None) -> DataRecord:
    """Return one delegate's vote. `unreached` is the reason if it never reached the count."""
    option, voter = OPTIONS.get(choice, choice), {"name": delegate.name}
    vote = {
        "voter_id": delegate.key,
        "voter": voter,
        "option": option,
        "group_id": _group_id(delegate.group),
    }
    return {**vote, **({"unreached": unreached} if unreached else {})}


def _motion(session: Session, vote: Vote) -> DataRecord:
    return {
        "id": f"motion-{vote.session}-{vote.id}",
        "organization_id": _organization_id(session.body),
        "legislative_session_id": f"session-{vote.session}",
        "text": vote.title,
        "requirement": vote.rule or vote.rule_id,
        "result": RESULTS[vote.passed],
        **({"classification": vote.description.kind.value} if vote.description else {}),
    }


def _event(public: PublicData, session: Session) -> DataRecord:
    return {
        "id": f"session-{session.id}",
        "name": session.name,
        "term": session.term,
        "description": session.mark or None,
        "classification": "meeting" if session.body else "legislative session",
        "organization_id": _organization_id(session.body),
        "location": session.venue,
        "start_date": session.starts[:10] or None,
        "end_date": session.ends[:10] or None,
    } | _sourced(public, session.path)


def _memberships(public: PublicData) -> Iterator[DataRecord]:
    """Yield each delegate's membership of the council and of their group.

    The day of leaving is not published, so a seat ends with the last session that lists it.
    """
    last = {
        entry.key: session for session in reversed(public.sessions) for entry in session.delegates
    }
    for delegate in public.delegates:
        ended = (
            ""
            if delegate.in_office
            else max(last[delegate.key].starts, last[delegate.key].ends)[:10]
        )
        held = {"person_id": delegate.key, "role": ROLE, "end_date": ended or None}
        seat = {"organization_id": COUNCIL, "post_id": _post(delegate)["id"]}
        yield {"id": f"seat-{delegate.key}"} | held | seat
        if delegate.group:
            yield (
                {"id": f"member-{delegate.key}"}
                | held
                | {"organization_id": _group_id(delegate.group)}
            )


def _post(holder: Delegate) -> DataRecord:
    area = {"area": {"name": ", ".join(holder.constituency)}} if holder.constituency else {}
    return {
        "id": f"post-{_group_id(holder.group) or COUNCIL}",
        "label": ", ".join(filter(None, (ROLE, holder.group))),
        "role": ROLE,
        "organization_id": COUNCIL,
        **area,
    }


def _group(name: str) -> DataRecord:
    return {"id": _group_id(name), "name": name, "classification": "group", "parent_id": COUNCIL}


def _body(name: str) -> DataRecord:
    return {"id": _organization_id(name), "name": name, "classification": "committee"}


def _organization_id(body: str) -> str:
    """Return a stable id from a body's name. An empty name means the council."""
    return f"body-{sha256(body.encode()).hexdigest()[:8]}" if body else COUNCIL


def _group_id(name: str) -> str | None:
    return f"group-{sha256(name.encode()).hexdigest()[:8]}" if name else None


def _sourced(public: PublicData, path: str) -> DataRecord:
    return {"sources": [{"url": public.url(path)}]}
