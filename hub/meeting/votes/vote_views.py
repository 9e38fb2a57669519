"""A vote as screens show it, cut to what their eyes may see."""

from functools import partial
from typing import Any

from hub.meeting.kinds import Form, Visibility, VoteStage
from hub.meeting.memo import MemoizedMap
from hub.meeting.personnel.sheet_views import entries_shape, rounds, sheet_result, sheet_shape
from hub.meeting.rules.citations import citation_pattern
from hub.meeting.rules.thresholds import article_of, percent, rules_of
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.sitting.roll import delegates_shut_out
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Correction, Entry, Rule, Tally, Vote
from hub.meeting.verifiable.readiness import is_allowed
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes import vote_shapes
from hub.meeting.votes.adopted_amendments import adopted_amendments
from hub.meeting.votes.descriptions import vote_kind
from hub.meeting.votes.effective_results import Results, results_of
from hub.meeting.votes.left_behind import is_left_behind
from hub.meeting.votes.remote_hands import afar_shape, hands_shape
from hub.meeting.votes.standing_views import standing_shapes
from hub.meeting.votes.text_views import shared_texts
from hub.meeting.votes.unreached import could_decide, unreached_counts, unreached_people
from hub.meeting.votes.vote_progress import count_shape, halt_shape
from hub.meeting.votes.vote_start import freeze
from hub.meeting.votes.vote_visibility import VoteVisibility, sight
from hub.meeting.votes.votes import OVER, count_presses, frozen_of, is_entitled

PLAIN = (  # what everybody sees just as it is
    "id",
    "title",
    "form",
    "stage",
    "seconds",
    "visibility",
    "item",
    "repeats",
    "repeated_by",
    "opened_at",
    "closes_at",
    "closed_at",
    "declared_at",
    "annulled_at",
    "interrupted_at",
)


def vote_part(meeting: Meeting, vote_id: str, sees: VoteVisibility) -> vote_shapes.VotePart:
    """Return one vote as eyes with this sight see it."""
    vote = meeting.votes[vote_id]
    return vote_shapes.VotePart(
        rule=_rule(vote.rule),
        about=_about(vote),
        kind=vote_kind(meeting, vote),
        texts=shared_texts(meeting, vote, warnings=sees.workings),
        amendments=_amendments(meeting, vote),
        left_behind=is_left_behind(meeting, vote) or None,
        alarm_s=meeting.settings.vote_alarm,
        pressed=len(vote.given if vote.form is Form.SECRET else vote.ballots),
        standing=standing_shapes(meeting, vote),
        halt=halt_shape(meeting, vote, desk=sees.workings),
        replaces=results_of(meeting).replaces(vote.id) or None,
        repeat_reason=vote.repeat_reason or None,
        continued_at=vote.halts[-1].continued_at if vote.halts else None,
        count=count_shape(meeting, vote) if sees.workings else None,
        unreached_decide=(sees.workings and could_decide(meeting, vote)) or None,
        closed_by=vote.closed_by or None,
        reason=vote.reason or None,
        sheet=sheet_shape(vote.sheet, rounds(meeting, vote)) if vote.sheet else None,
        private=_private(meeting, vote) or None,
        left=None if vote.interrupted_at is None else vote.left,
        committee=vote.committee.members if vote.committee else None,
        **{name: getattr(vote, name) for name in PLAIN},
        **_figures(meeting, vote),
        **_box(vote),
        **_people(vote, sees),
        **_numbers(vote, sees),
        **_workings(vote, sees),
    )


def preparing(meeting: Meeting) -> vote_shapes.PreparingShape:
    """Return what a vote can be prepared with, the council's own rules first."""
    rules, settings = rules_of(meeting), meeting.settings
    return vote_shapes.PreparingShape(
        rules={rule.id: _rule(rule) for rule in rules},
        order=tuple(rule.id for rule in rules),
        seconds=settings.vote_duration,
        continue_s=settings.vote_continue,
        visibility=Visibility(settings.visibility),
        secret=settings.secret_electronic,
        sheet_s=settings.sheet_duration,
        quorum=settings.quorum_needed,
        committee=settings.committee_needed,
        by_age=settings.election_tie != "revote" or None,
        verifiable=is_allowed(meeting) or None,
    )


def past_votes(meeting: Meeting, viewer: ViewerKind) -> vote_shapes.VotesPart:
    """Return the declared and annulled votes, the oldest first; without those that never opened."""
    over = [
        vote
        for vote in meeting.votes.values()
        if vote.stage in OVER and vote.annulled_from is not VoteStage.PREPARED
    ]
    results = results_of(meeting)
    pieces = {vote.id: (vote, _relations(meeting, vote, results)) for vote in over}
    return vote_shapes.VotesPart(votes=_PAST[viewer].of(pieces), order=tuple(pieces))


def vote_before(meeting: Meeting, person: str) -> Vote | None:
    """Return the vote before somebody: that of their own room, or of the room it joins."""
    known = meeting.people.get(person)
    room = meeting.rooms.get(known.room) if known else None
    if room and room.joins:
        room = meeting.rooms.get(room.joins)
    return meeting.votes[room.vote] if room and room.vote else None


def own_ballot(meeting: Meeting, person: str) -> vote_shapes.BallotShape | None:
    """Return one's own ballot in the vote before one; of a secret one only that it is given."""
    vote = vote_before(meeting, person)
    if vote is None:
        return None
    if press := vote.ballots.get(person):
        return vote_shapes.BallotShape(
            vote=vote.id,
            number=press.number,
            at=press.at,
            changes=press.changes,
            choice=press.choice,
        )
    if given := vote.given.get(person):
        return vote_shapes.BallotShape(vote=vote.id, number=given.number, at=given.at, changes=0)
    return None


def own_entitled(meeting: Meeting, person: str) -> bool:
    """Say whether somebody may vote in the vote before them; once open, its roll decides."""
    vote = vote_before(meeting, person)
    if vote is None or vote.frozen is None:
        return is_entitled(meeting, person)
    return person in vote.frozen.roll


def own_ready(meeting: Meeting, person: str) -> int | None:
    """Return when somebody's tablet told that it is ready for the vote before them."""
    vote = vote_before(meeting, person)
    return vote.ready.get(person) if vote else None


def _figures(meeting: Meeting, vote: Vote) -> dict[str, Any]:
    """Return N, who is present, the quorum, the rule's base and sum: frozen, or as of now."""
    now = vote.frozen or freeze(meeting, vote)
    return {
        "total": now.total,
        "present": len(now.roll),
        "absent": now.total - len(now.roll),
        "shut_out": (vote.frozen.shut_out if vote.frozen else delegates_shut_out(meeting)) or None,
        "departed": (vote.turnover.left or None) if vote.turnover else None,
        "quorum": now.quorum,
        "base": now.base,
        "needed": now.needed,
    }


def _box(vote: Vote) -> dict[str, Any]:
    return {name: getattr(vote, name) or None for name in ("box_lost", "verifiable", "unissued")}


def _people(vote: Vote, sees: VoteVisibility) -> dict[str, Any]:
    """Return who may vote, who has, how, and whose choice the desk entered."""
    shown: dict[str, Any] = {}
    if vote.frozen and (sees.voters or sees.workings):
        shown["roll"] = tuple(vote.frozen.roll)
    if sees.voters:
        voted = vote.given if vote.form is Form.SECRET else vote.ballots
        shown["voted"] = dict.fromkeys(voted, 1)
        corrected = (who for who, press in vote.ballots.items() if press.corrected)
        shown["corrected"] = tuple(corrected) or None
        shown["unreached_people"] = unreached_people(vote) or None
    if sees.choices:
        shown["choices"] = {who: press.choice for who, press in vote.ballots.items()}
    return shown


def _numbers(vote: Vote, sees: VoteVisibility) -> dict[str, Any]:
    """Return counts by choice and the result, where these eyes may see them."""
    if not sees.counts:
        return {}
    unreached = unreached_counts(vote) or None
    if vote.sheet:
        return {"sheet_result": sheet_result(vote), "unreached": unreached}
    counting = vote.form is Form.NAMED and vote.frozen is not None
    tally = vote.tally or (count_presses(vote) if counting else None)
    if tally is None:
        return {}
    return {"tally": _tally(tally), "result": _result(vote, tally), "unreached": unreached}


def _workings(vote: Vote, sees: VoteVisibility) -> dict[str, Any]:
    """Return what the desk works with while a vote is prepared, corrected or counted by people."""
    if not sees.workings:
        return {}
    corrections = {
        correction.id: _correction(correction) for correction in vote.corrections.values()
    }
    return {
        "ready": dict(vote.ready) if vote.stage is VoteStage.PREPARED else None,
        "corrections": corrections or None,
        "entry": _entry(vote.entry) if vote.entry else None,
        "hands": {place: hands_shape(vote.id, hand) for place, hand in vote.hands.items()} or None,
        "afar": afar_shape(vote),
        "sheet_entries": entries_shape(vote),
    }


def _private(meeting: Meeting, vote: Vote) -> bool:
    if vote.stage is VoteStage.PREPARED:
        return sits_in_private(meeting)
    return any(veil.held(vote.id) for veil in meeting.privacy.veils)


def _amendments(meeting: Meeting, vote: Vote) -> tuple[vote_shapes.AdoptedShape, ...] | None:
    shapes = (
        vote_shapes.AdoptedShape(id=key, private=_private(meeting, adopting) or None)
        for key, adopting in adopted_amendments(meeting, vote).items()
    )
    return tuple(shapes) or None


def _relations(meeting: Meeting, vote: Vote, results: Results) -> dict[str, Any]:
    """Return the fields of a past vote that depend on the rest of the meeting."""
    later = results.replaced_by(vote.id)
    return {
        "kind": vote_kind(meeting, vote),
        "status": results.status[vote.id] if later else None,
        "replaced_by": later or None,
        "standing": standing_shapes(meeting, vote),
        "replaces": results.replaces(vote.id) or None,
        "sheet": sheet_shape(vote.sheet, rounds(meeting, vote)) if vote.sheet else None,
        "private": _private(meeting, vote) or None,
        "texts": shared_texts(meeting, vote),
        "amendments": _amendments(meeting, vote),
    }


def _past(viewer: ViewerKind, piece: tuple[Vote, dict[str, Any]]) -> vote_shapes.PastVoteShape:
    vote, relations = piece
    return vote_shapes.PastVoteShape(
        id=vote.id,
        title=vote.title,
        form=vote.form,
        stage=vote.stage,
        at=vote.annulled_at or vote.declared_at or 0,
        item=vote.item,
        about=_about(vote),
        repeats=vote.repeats,
        repeated_by=vote.repeated_by,
        declared_at=vote.declared_at if vote.stage is VoteStage.ANNULLED else None,
        repeat_reason=vote.repeat_reason or None,
        reason=vote.reason or None,
        rule=_rule(vote.rule),
        **relations,
        **_box(vote),
        **_numbers(vote, sight(viewer, vote)),
    )


_PAST = {viewer: MemoizedMap(partial(_past, viewer)) for viewer in ViewerKind}


def _about(vote: Vote) -> vote_shapes.SubjectShape | None:
    about = vote.about
    if about is None:
        return None
    return vote_shapes.SubjectShape(kind=about.kind, of=about.of or None, part=about.part or None)


def _rule(rule: Rule) -> vote_shapes.RuleShape:
    return vote_shapes.RuleShape(
        id=rule.id,
        citation=rule.citation,
        cited=citation_pattern(rule.citation),
        article=article_of(rule) or None,
        base=rule.base,
        name=rule.name or None,
        effective_from=rule.effective_from or None,
    )


def _tally(tally: Tally) -> vote_shapes.TallyShape:
    return vote_shapes.TallyShape(
        in_favour=tally.in_favour,
        against=tally.against,
        abstain=tally.abstain,
        not_voted=tally.not_voted,
        invalid=tally.invalid or None,
    )


def _result(vote: Vote, tally: Tally) -> vote_shapes.ResultShape | None:
    if vote.result is None:
        return None
    frozen = frozen_of(vote)
    return vote_shapes.ResultShape(
        passed=vote.result.passed,
        needed=vote.result.needed,
        base=vote.result.base,
        percent_total=percent(tally.in_favour, frozen.total),
        percent_present=percent(tally.in_favour, frozen.present),
        digest=vote.result.digest,
    )


def _correction(correction: Correction) -> vote_shapes.CorrectionShape:
    return vote_shapes.CorrectionShape(
        id=correction.id,
        person=correction.person,
        choice=correction.choice,
        reason=correction.reason,
        entered_by=correction.entered_by,
        confirmed_by=correction.confirmed_by,
    )


def _entry(entry: Entry) -> vote_shapes.EntryShape:
    counted = entry.counted
    return vote_shapes.EntryShape(
        id=entry.id,
        in_favour=counted.in_favour,
        against=counted.against,
        abstain=counted.abstain,
        issued=counted.issued,
        returned=counted.returned,
        invalid=counted.invalid,
        entered_by=entry.entered_by,
        confirmed_by=entry.confirmed_by,
    )
