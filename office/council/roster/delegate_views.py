"""The forms for one delegate: joining, changes from a day on, posts, and leaving."""

from collections.abc import Callable, Mapping
from datetime import date
from urllib.parse import urlencode

from msgspec.structs import asdict, replace
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.sitting.names import fold
from hub.web.requests import PageRequest
from office.council.roster import operations, queries, rules
from office.council.roster.accounts import change_roster, close_leavers, known_names, leavers
from office.council.roster.forms import DatedForm, DelegateForm, EndForm, LeaveForm, PostForm
from office.council.roster.paths import PATH, person_path, requested_day, to_roster
from office.council.roster.person_views import detail, move_form
from office.council.roster.rules import Delegate, Position, Term
from office.council.roster.tables import Mandate, mandates
from office.council.roster.titles import COMMITTEE_TITLES, move_committee
from office.council.roster.views import render_form
from office.kit.acts import submission_key
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.holdings.handover import leave_posts
from office.kit.rights.tables import HeldPost
from office.kit.same_person import Evidence, comparable_name, compare_births, format_birth
from office.kit.shortcuts import or_404

NEW_PERSON = "+"


def to_person(request: PageRequest) -> Response:
    return to_mandate(request, parse_id(request.path["id"]), request.query.get("done", ""))


def to_mandate(request: PageRequest, id: int | None, done: str) -> Response:
    """Redirect to a mandate on its person's page. `done` is the key of the change to undo."""
    person = or_404(request.db.scalar(select(mandates.c.person).filter_by(id=id)))
    return request.redirect(f"{person_path(person)}?{urlencode({'mandate': id, 'done': done})}")


def join(request: PageRequest) -> Response:
    """Add a delegate. If somebody has the same name, ask whether it is that person."""
    form = DelegateForm(request.user.language, request.form or None)
    day = form.day.data or requested_day(request)
    term = queries.nearest_term(request.db, day)
    names = known_names(request.db, accounts.names(request.site.auth))
    serving = queries.delegates_on(request.db, day)
    ever = queries.last_known(request.db)
    groups = queries.bodies_on(request.db, day, "group")
    if term is None:
        return request.redirect(f"{PATH}/terms/new")
    form.first = term.first_day
    if not request.form:
        form.day.data = term.nearest(day) if serving else term.first_day
    if _offer_namesakes(form, names, ever) and "person" not in request.form:
        form.person.data = NEW_PERSON
        return render_form(
            request, form, "join", UserError("office.match_born_apart"), groups=groups
        )

    def work(tx: Change) -> int:
        person = form.data.get("person", NEW_PERSON)
        if person == NEW_PERSON:
            person = rules.next_id(known_names(tx.connection, names), next(iter(serving), ""))
        positions = queries.positions_on(tx.connection, day).get(person, ())
        blank = Delegate(person=person, name="", positions=positions)
        delegate = _apply(tx, form, blank, blank)
        its_term = or_404(queries.term_on(tx.connection, day))
        return operations.add_delegate(tx, its_term, day, delegate)

    return submit(request, form, "join", work, groups=groups)


def _offer_namesakes(
    form: DelegateForm, names: Mapping[str, str], ever: Mapping[str, tuple[Term, Delegate]]
) -> bool:
    """Offer the known people of the typed name as choices, or drop that field if there are none.

    Return True if there are some and all of them have another date of birth.
    """
    born = str(form.born.data or "")
    choices = {}
    for person, name in names.items():
        if fold(name) != fold(form.name.data):
            continue
        facts = [f"{name} ({person})"]
        evidence = Evidence.NONE
        if person in ever:
            term, known = ever[person]
            evidence = compare_births(born, known.born)
            label = term.label and text(form.language, "roster.term", label=term.label)
            facts += [format_birth(known.born), known.title, known.constituency, label]
        key = "roster.who_born_apart" if evidence is Evidence.DIFFERENT else "office.match_same"
        choices[person] = text(form.language, key, who=" · ".join(filter(None, facts))), evidence
    labels = {person: label for person, (label, _) in choices.items()}
    form.person.choices = labels | {NEW_PERSON: text(form.language, "office.match_new")}
    if not choices:
        del form["person"]
    return {evidence for _, evidence in choices.values()} == {Evidence.DIFFERENT}


def edit(request: PageRequest) -> Response:
    mandate = get_mandate(request.db, request)
    shown = _as_shown(request, mandate)
    groups = queries.bodies_on(request.db, request.today, "group")
    day = rules.clamp(request.today, mandate.first_day, mandate.last_day)
    stored = asdict(shown) | {"group": shown.group, "role": shown.role, "day": day}
    stored["born"] = date.fromisoformat(shown.birthday) if shown.birthday else None
    form = DelegateForm(request.user.language, request.form or None, stored)
    limit_days(form, request, mandate)
    # A successor typed over a leaver would inherit the card and the PIN.
    facts = (f"{shown.name} ({shown.person})", format_birth(shown.born))
    same = text(form.language, "office.match_same", who=" · ".join(filter(None, facts)))
    form.person.choices = {"same": same}
    evidence = compare_births(str(form.born.data or ""), shown.born)
    if (
        comparable_name(form.name.data) == comparable_name(shown.name)
        and evidence is not Evidence.DIFFERENT
    ):
        del form["person"]

    def work(tx: Change) -> int:
        before = or_404(queries.delegates_on(tx.connection, form.day.data).get(mandate.person))
        after = _apply(tx, form, shown, before)
        operations.update_delegate(tx, form.day.data, before, after)
        operations.retitle(tx, form.day.data, before)
        if set(before.positions) - set(after.positions):
            leave_posts(tx, mandate.person, form.day.data)
        return mandate.id

    return submit(request, form, "edit", work, mandate=mandate, groups=groups)


def _apply(tx: Change, form: DelegateForm, shown: Delegate, delegate: Delegate) -> Delegate:
    """Return `delegate` with the fields that the user has changed from those `shown`.

    The other fields stay, since on the form's day they may have been different.
    """
    changed = {
        field: form.data[field]
        for field in ("name", "sex", "title", "constituency", "group", "role")
        if form.data[field] != getattr(shown, field)
    }
    if (born := str(form.born.data or "")) != shown.birthday:
        changed["born"] = born
    bodies = queries.body_kinds(tx.connection, form.day.data)
    if "group" in changed:
        groups = [name for name, kind in bodies.items() if kind == "group"]
        name = changed.pop("group")
        name = text("vi", "office.import.group_numbered", no=name) if name.isdecimal() else name
        delegate = rules.with_group(delegate, rules.find_group(name, groups))
    if "role" in changed:
        delegate = rules.with_role(delegate, changed.pop("role"), bodies)
    return replace(delegate, **changed)


def add_post(request: PageRequest) -> Response:
    """Give a post, in place of any other in that body."""
    form = PostForm(request.user.language, request.form or None)
    mandate = get_mandate(request.db, request)
    bodies = queries.body_kinds(request.db, form.day.data or request.today)
    form.body.choices = {name: name for name in sorted(bodies, key=text_key)}
    limit_days(form, request, mandate)

    def work(tx: Change) -> int:
        before = or_404(queries.delegates_on(tx.connection, form.day.data).get(mandate.person))
        kind = bodies[form.body.data]
        title = form.title.data or rules.USUAL_TITLES[kind][form.rank.data == "head"]
        after = rules.with_position(before, Position(kind, form.body.data, title, form.rank.data))
        operations.update_delegate(tx, form.day.data, before, after)
        operations.retitle(tx, form.day.data, before)
        return mandate.id

    return submit(request, form, "post", work, mandate=mandate, to_bodies=True)


def move(request: PageRequest) -> Response:
    """End a post in one committee and give one in another, from the same day."""
    mandate = get_mandate(request.db, request)
    form = move_form(request, mandate, request.form)
    query = request.query | {"mandate": str(mandate.id), "open": "move"}
    if not request.form:
        return request.redirect(f"{person_path(mandate.person)}?{urlencode(query)}#move")

    def work(tx: Change) -> int:
        day = form.day.data
        bodies = queries.body_kinds(tx.connection, day)
        before = or_404(queries.delegates_on(tx.connection, day).get(mandate.person))
        title = COMMITTEE_TITLES[form.post.data]
        after = move_committee(before, form.source.data, form.body.data, title, bodies)
        operations.update_delegate(tx, day, before, after)
        operations.retitle(tx, day, before)
        leave_posts(tx, mandate.person, day)
        return mandate.id

    error = None
    try:
        if form.accepted():
            return to_mandate(request, change_roster(request, work), submission_key(request))
    except UserError as refusal:
        error = refusal
    # Without the form's fields, which that page would take for contact details.
    page = replace(request, path={"person": mandate.person}, query=query, form={})
    return detail(page, form, error)


def end_post(request: PageRequest) -> Response:
    form = EndForm(request.user.language, request.form or None)
    mandate = get_mandate(request.db, request)
    posts = {held.id: held for held in queries.posts_during(request.db, mandate)}
    held = or_404(posts.get(parse_id(request.path["post"])))
    limit_days(form, request, held)

    def work(tx: Change) -> int:
        before = queries.delegates_on(tx.connection, form.day.data).get(mandate.person)
        operations.end_post(tx, held, form.day.data)
        if before:
            operations.retitle(tx, form.day.data, before)
        leave_posts(tx, mandate.person, form.day.data)
        return mandate.id

    return submit(request, form, "end", work, mandate=mandate, subject=f"{held.title}, {held.name}")


def leave(request: PageRequest) -> Response:
    """End a mandate from a day on, and close the delegate's account if that is asked for."""
    form = LeaveForm(request.user.language, request.form or None)
    mandate = get_mandate(request.db, request)
    limit_days(form, request, mandate)
    closing = request.form.get("close")
    if not (request.form and form.accepted()):
        return render_form(request, form, "leave", mandate=mandate, closing=closing)

    def work(tx: Change) -> bool:
        operations.end_mandate(tx, mandate, form.day.data, form.reason.data)
        site, person = request.site, mandate.person
        roles = accounts.standing_roles(site.auth, person) | (site.roles_of(person) & JOBS)
        closes = bool(closing) and person in leavers(tx.connection, request, [person])
        leave_posts(tx, person, form.day.data, roles=roles, closing=closes)
        return True

    change_roster(request, work)
    people = [mandate.person] if closing else []
    return to_roster(request, form.day.data, left_open=close_leavers(request, people, people))


def resume(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        mandate = get_mandate(tx.connection, request)
        term = or_404(queries.term_on(tx.connection, mandate.first_day))
        operations.resume_mandate(tx, mandate, term)
        return mandate.id

    return to_mandate(request, change_roster(request, work), submission_key(request))


def submit(
    request: PageRequest,
    form: DatedForm,
    name: str,
    work: Callable[[Change], int],
    **values: object,
) -> Response:
    """Run `work` if the form is valid and go to the mandate that it returns, or show the form."""
    try:
        if request.form and form.accepted():
            return to_mandate(request, change_roster(request, work), submission_key(request))
    except UserError as error:
        return render_form(request, form, name, error, **values)
    return render_form(request, form, name, None, **values)


def limit_days(form: DatedForm, request: PageRequest, period: Mandate | HeldPost) -> None:
    form.first = period.first_day
    form.last = period.last_day
    if not request.form:
        form.fields["day"].data = rules.clamp(request.today, period.first_day, period.last_day)


def get_mandate(connection: Connection, request: PageRequest) -> Mandate:
    query = mandates.select().filter_by(id=parse_id(request.path["id"]))
    return or_404(fetch_first(connection, Mandate, query))


def _as_shown(request: PageRequest, mandate: Mandate) -> Delegate:
    day = rules.clamp(request.today, mandate.first_day, mandate.last_day)
    return queries.delegates_on(request.db, day)[mandate.person]
