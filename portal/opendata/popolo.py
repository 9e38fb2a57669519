"""Persons, posts and votes in Popolo, which parliamentary monitoring sites read."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING

from portal.opendata.formats import Record, picked
from portal.opendata.session_records import box_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.publishing.sessions.public import Delegate, Session, Vote
    from portal.opendata.published import Published

COUNCIL = "council"
ROLE = "Đại biểu"
OPTIONS = {"for": "yes", "against": "no", "not_voted": "not voting"}  # the others are alike
RESULTS = {True: "pass", False: "fail", None: None}


def popolo(public: Published) -> Record:
    seated = [(one, it) for one in public.sessions for it in one.delegates]
    groups = dict.fromkeys(it.group for _, it in seated if it.group)
    council = {"id": COUNCIL, "name": public.council, "classification": "legislature"}
    return {
        "persons": persons(public),
        "organizations": [council, *map(_group, groups)],
        "posts": posts(public),
        "memberships": list(_memberships(public)),
        "events": [_event(public, it) for it in public.sessions],
        "motions": [_motion(vote) for _, vote in public.votes],
        "vote_events": vote_events(public),
    }


def persons(public: Published) -> list[Record]:
    return [
        {"id": it.key, "name": it.name, "summary": it.title} | _sourced(public, it.path)
        for it in public.delegates
    ]


def posts(public: Published) -> list[Record]:
    """Return one post for each group of delegates: a constituency with several seats."""
    latest = {it.group: it for one in reversed(public.sessions) for it in one.delegates}
    return list(map(_post, latest.values()))


def vote_events(public: Published) -> list[Record]:
    return [vote_event(public, one, vote) for one, vote in public.votes]


def vote_event(public: Published, session: Session, vote: Vote) -> Record:
    """Popolo has no words for a quorum or a list of candidates, so those fields are ours."""
    counts = [{"option": OPTIONS.get(it, it), "value": count} for it, count in vote.counts.items()]
    motion = _motion(vote)
    return {
        "id": f"vote-{session.id}-{vote.id}",
        "identifier": vote.id,
        **{it: motion[it] for it in ("organization_id", "legislative_session_id", "result")},
        "motion_id": motion["id"],
        "motion": {"id": motion["id"], "text": vote.title},
        "classification": vote.form,
        "end_date": vote.at,
        "counts": counts,
        "votes": [
            _vote(session.delegate_by_key[key], choice)
            for key, choice in (vote.names or {}).items()
        ],
        "candidates": [picked(it, "name posts counts outcome") for it in vote.candidates],
        **picked(vote, "total present needed digest"),
        **box_of(vote),
        **_sourced(public, vote.path),
    }


def _vote(who: Delegate, choice: str) -> Record:
    option, voter = OPTIONS.get(choice, choice), {"name": who.name}
    return {"voter_id": who.key, "voter": voter, "option": option, "group_id": _group_id(who.group)}


def _motion(vote: Vote) -> Record:
    return {
        "id": f"motion-{vote.session}-{vote.id}",
        "organization_id": COUNCIL,
        "legislative_session_id": f"session-{vote.session}",
        "text": vote.title,
        "requirement": vote.rule or vote.rule_id,
        "result": RESULTS[vote.passed],
    }


def _event(public: Published, session: Session) -> Record:
    return {
        "id": f"session-{session.id}",
        "name": session.name,
        "description": session.mark or None,
        "classification": "legislative session",
        "organization_id": COUNCIL,
        "location": session.venue,
        "start_date": session.starts[:10] or None,
        "end_date": session.ends[:10] or None,
    } | _sourced(public, session.path)


def _memberships(public: Published) -> Iterator[Record]:
    """The day of leaving is not published, so a seat ends with the last session that lists it."""
    last = {it.key: one for one in reversed(public.sessions) for it in one.delegates}
    for it in public.delegates:
        ended = "" if it.in_office else max(last[it.key].starts, last[it.key].ends)[:10]
        held = {"person_id": it.key, "role": ROLE, "end_date": ended or None}
        seat = {"organization_id": COUNCIL, "post_id": _post(it)["id"]}
        yield {"id": f"seat-{it.key}"} | held | seat
        if it.group:
            yield {"id": f"member-{it.key}"} | held | {"organization_id": _group_id(it.group)}


def _post(holder: Delegate) -> Record:
    area = {"area": {"name": ", ".join(holder.constituency)}} if holder.constituency else {}
    return {
        "id": f"post-{_group_id(holder.group) or COUNCIL}",
        "label": ", ".join(filter(None, (ROLE, holder.group))),
        "role": ROLE,
        "organization_id": COUNCIL,
        **area,
    }


def _group(name: str) -> Record:
    return {"id": _group_id(name), "name": name, "classification": "group", "parent_id": COUNCIL}


def _group_id(name: str) -> str | None:
    return f"group-{sha256(name.encode()).hexdigest()[:8]}" if name else None


def _sourced(public: Published, path: str) -> Record:
    return {"sources": [{"url": public.url(path)}]}
