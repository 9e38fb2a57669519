"""Words the confirming resolution and the request for ratification."""

from collections.abc import Collection, Sequence

from hub.meeting.agenda.confirmations import confirmations, without_resolution
from hub.meeting.personnel.offices import COUNCIL_OFFICES, Office, abbreviated
from hub.meeting.rules.thresholds import percent
from hub.meeting.sitting.namesakes import apart, group_of
from hub.meeting.state.meeting import Meeting, Session
from office.council.roster.rules import parse_term
from office.decisions.personnel.queries import PersonnelBusiness, RatificationRequest
from office.decisions.personnel.rules import Action, Decision, read_decisions
from office.kit.rendering import format_percent
from office.kit.text import capfirst
from office.papers.paperwork.drafts import say
from office.text.official.document import Official, Signer
from office.text.official.prose import blocks_of
from office.text.official.texts import dated, place_of


def council_of(session: Session) -> str:
    """Return the council's name with "HĐND" written out."""
    return session.council.replace("HĐND", say("resolutions.council"))


def topic_of(decisions: Sequence[Decision], elected: str) -> str:
    """Return a phrase for what was decided about which posts, without names.

    `elected` is the verb to use for an election.
    """
    posts: dict[str, dict[str, None]] = {}
    for decision in decisions:
        verb = elected if decision.action is Action.ELECT else _verb(decision)
        posts.setdefault(verb, {})[decision.post] = None
    return "; ".join(f"{verb} {', '.join(named)}" for verb, named in posts.items())


def resolution_title(decisions: Sequence[Decision]) -> str:
    return say("personnel.paper_about", subject=topic_of(decisions, say("personnel.confirming")))


def compose_resolution(meeting: Meeting, vote: str, secret: Collection[str]) -> Official | None:
    """Return the resolution for a vote that confirmed elections without a draft.

    Return None if it confirms no standing result, or one under a `secret` item.
    """
    confirmed = {
        (each.election, meeting.elections[each.election].post(each.post).name)
        for each in confirmations(meeting)
        if each.vote == vote
    }
    decisions = [
        decision
        for decision in read_decisions(meeting)[0]
        if decision.stands and (decision.election, decision.post) in confirmed
    ]
    if not decisions or any(decision.item in secret for decision in decisions):
        return None
    return build_resolution(meeting, decisions, 0)


def build_resolution(meeting: Meeting, decisions: Sequence[Decision], now: int) -> Official:
    """Return the draft resolution on these decisions, with one article for each.

    The clause of adoption is added when the resolution is certified.
    """
    council = council_of(meeting.session)
    session, day = meeting.session.name, dated(decisions[-1].day)
    articles = [_article(meeting, decision) for decision in decisions]
    articles.append(say("personnel.paper_carried_out", council=council))
    lines = (
        *_bases(meeting.session),
        say("personnel.paper_basis_result", council=council, session=session, day=day),
        "QUYẾT NGHỊ:",
        *(f"Điều {number}. {article}" for number, article in enumerate(articles, 1)),
    )
    return Official(
        kind=say("resolutions.paper_kind"),
        title=resolution_title(decisions),
        council=meeting.session.council,
        place=place_of(council),
        blocks=blocks_of("\n".join(lines)),
        signers=(Signer("chair", "CHỦ TỊCH", ""),),
        made_at=now,
    )


def request_topic(request: RatificationRequest) -> str:
    """Return a phrase for what a request asks to ratify: the actions and their posts."""
    return topic_of(request.decisions, say("personnel.verb_elect"))


def request_title(request: RatificationRequest) -> str:
    return say("personnel.request_title", subject=request_topic(request)).strip()


def request_facts(business: PersonnelBusiness, request: RatificationRequest) -> str:
    """Return a request's fixed part: its addressee, grounds, session and results."""
    session = business.meeting.session
    lines = [say("personnel.request_to", authority=request.authority), *_bases(session)]
    lines.append(say("personnel.request_held", session=session.name, council=council_of(session)))
    return "\n".join(filter(None, (*lines, request_results(business, request))))


def request_results(business: PersonnelBusiness, request: RatificationRequest) -> str:
    """Return the lines that say who was elected or relieved, and by which count."""
    lines = []
    for number, decision in enumerate(request.decisions, 1):
        verb = say("personnel.verb_elect") if decision.action is Action.ELECT else _verb(decision)
        result = say(
            "personnel.request_result",
            decided=f"{capfirst(verb)} {decision.post}",
            who=_who(business.meeting, decision),
            count=decision.in_favour,
            total=decision.total,
            share=format_percent(percent(decision.in_favour, decision.total), "vi"),
            day=dated(decision.day),
        )
        lines.append(f"{number}. {result}")
    if posts := _unconfirmed_posts(business, request):
        lines.append(say("personnel.request_unconfirmed", posts=", ".join(posts)))
    return "\n".join(lines)


def request_text(business: PersonnelBusiness, request: RatificationRequest) -> str:
    """Return a request's editable part: what it asks, and what is enclosed."""
    council = council_of(business.meeting.session)
    asking = say("personnel.request_asking", council=council, authority=request.authority)
    if len(_unconfirmed_posts(business, request)) == len(
        {decision.post for decision in request.decisions}
    ):
        return f"{asking}\n{say('personnel.request_enclosed_records')}"
    return f"{asking}\n{say('personnel.request_enclosed')}"


def _unconfirmed_posts(business: PersonnelBusiness, request: RatificationRequest) -> list[str]:
    """Return a request's posts whose election no resolution has confirmed."""
    owed = {(each.election, post.name) for each, post, _ in without_resolution(business.meeting)}
    posts = (
        decision.post
        for decision in request.decisions
        if (decision.election, decision.post) in owed
    )
    return list(dict.fromkeys(posts))


def _bases(session: Session) -> tuple[str, str]:
    council = council_of(session)
    return say("personnel.paper_basis_law"), say("personnel.paper_basis_rules", council=council)


def _verb(decision: Decision) -> str:
    verb = say(f"personnel.verb_{decision.action}")
    has_noun = decision.office is Office.DELEGATE or decision.action is Action.RESIGN
    return verb if has_noun else say("personnel.verb_of_post", verb=verb)


def _who(meeting: Meeting, decision: Decision) -> str:
    """Name a person with the present post. A namesake also gets the date of birth and the group."""
    person = decision.person
    honorific = say(f"personnel.honorific_{person.sex if person and person.sex else 'unknown'}")
    if person is None:
        return ", ".join(filter(None, (f"{honorific} {decision.name}", decision.present_posts)))
    born, group = "", ""
    if words := apart(meeting).get(person.id):
        day = "/".join(reversed((person.born or "").split("-")))
        born = day and say("personnel.paper_born", day=day)
        group = group_of(meeting, person) or ("" if born else words)
    usual = say("personnel.paper_delegate") if person.mandate else ""
    posts = decision.present_posts or (usual if decision.action is Action.ELECT else "")
    return ", ".join(filter(None, (f"{honorific} {person.name}", born, posts, group)))


def _with_term(session: Session, decision: Decision) -> str:
    """Return a post with its term. Only the council numbers its terms."""
    name, years = parse_term(session.term)
    words, post = f" {abbreviated(decision.post)} ", decision.post
    if name and decision.office in COUNCIL_OFFICES and " khoa " not in words:
        post = say("personnel.paper_term", post=post, name=name)
    if years and " nhiem ky " not in words:
        post = say("personnel.paper_years", post=post, years=years)
    return post


def _article(meeting: Meeting, decision: Decision) -> str:
    values = {"post": _with_term(meeting.session, decision), "who": _who(meeting, decision)}
    if decision.action is Action.ELECT:
        return say("personnel.paper_elected", **values)
    return say("personnel.paper_relieved", verb=capfirst(_verb(decision)), **values)
