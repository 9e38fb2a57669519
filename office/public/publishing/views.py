"""The overview of what is public, and the buttons that publish and withdraw any kind of thing."""

from collections import Counter
from collections.abc import Container, Iterator, Mapping

from msgspec import to_builtins
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.tabular.words import normalize_text
from office.public.publishing import editions
from office.public.publishing.hold import is_held
from office.public.publishing.kinds import Kind, Offer, kinds
from office.public.publishing.outcomes.public_texts import Corrections
from office.public.publishing.panel import ONE, PATH, about, base_context, hour_of
from office.public.publishing.resolutions import bulk
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.secrecy import refuse_secrets
from office.public.publishing.sessions import outdated_files
from office.public.publishing.sessions.public import SESSIONS
from office.public.publishing.sessions.resolutions import call_off_resolutions
from office.public.publishing.status import SHAPES, PublicationStatus, publication_statuses
from office.text.privacy.detection import confirmation_token


def overview(request: PageRequest, error: UserError | None = None) -> Response:
    kind, flagged_only = _listed(request), bool(request.query.get("flagged"))
    wanted, words = request.query.get("state", ""), request.query.get("q", "")
    every = _load_statuses(request, kind)
    rows = _filtered(request, every)
    paginator = Paginator(request, len(rows), path=PATH)
    counts = Counter(publication_status.state for publication_status in every)
    held = is_held(request.db)
    return render(
        request, "publishing/overview.html", refusal=error,
        kinds=kinds().values(), kind=kind, rows=paginator.slice(rows),
        counts={state: counts[state] for state in SHAPES if counts[state] or state == wanted},
        wanted=wanted, words=words, paginator=paginator, held=held,
        files=outdated_files.load(request) if kind.name == SESSIONS else None,
        library=bulk.load_panel(request, rows) if kind.name == RESOLUTIONS else None,
        chosen=request.form_lists.get("chosen", ()), flagged_only=flagged_only,
        **base_context(request),
    )  # fmt: skip


def _filtered(request: PageRequest, statuses: list[PublicationStatus]) -> list[PublicationStatus]:
    words = normalize_text(request.query.get("q", ""))
    return [
        status
        for status in statuses
        if request.query.get("state", "") in ("", status.state)
        and (not words or words in normalize_text(status.offer.title))
        and (not request.query.get("flagged") or status.offer.flagged)
    ]


def publish_chosen(request: PageRequest) -> Response:
    """Publish what is ticked on the overview. Free texts are first shown in full for review."""
    kind = _listed(request)
    if kind.name == RESOLUTIONS and "acts" in request.form:
        try:
            page = bulk.start(request, _filtered(request, _load_statuses(request, kind)))
        except UserError as error:
            return overview(request, error)
        return request.redirect(page)
    chosen, confirmed, reviewed = (
        _checked_digests(request, value) for value in ("chosen", "confirmed", "reviewed")
    )
    offers = [
        offer for offer in kind.offers(request) if offer.draft and offer.key in (reviewed or chosen)
    ]
    offers = kind.expand(request, offers)
    if not reviewed and any(offer.texts for offer in offers):
        return _review(request, kind, offers)
    try:
        _publish(request, kind, offers, chosen | confirmed, confirmed)
    except UserError as error:
        return _review(request, kind, offers, error) if reviewed else overview(request, error)
    return request.redirect(f"{PATH}?kind={kind.name}")


def _checked_digests(request: PageRequest, name: str) -> dict[str, str]:
    """Return by key the digest of what the clerk saw, from a field of `digest:key` values."""
    values = (value.partition(":") for value in request.form_lists.get(name, ()))
    return {key: digest for digest, _, key in values}


def _review(
    request: PageRequest, kind: Kind, offers: list[Offer], error: UserError | None = None
) -> Response:
    """Show the free texts of some offers, the flagged ones first, for the clerk to confirm."""
    flagged_first = sorted(
        offers, key=lambda offer: not (offer.flagged or offer.has_outdated_edits)
    )
    return render(
        request, "publishing/review.html", refusal=error, kind=kind,
        offers=flagged_first, chosen=request.form_lists.get("chosen", ()), **base_context(request),
    )  # fmt: skip


def preview(request: PageRequest, error: UserError | None = None) -> Response:
    kind, offer = requested_offer(request)
    if offer.page:
        return request.redirect(offer.page)
    [offer] = kind.expand(request, [offer])
    values = about(request, kind, offer)
    content = (offer.preview or offer.draft.content) if offer.draft else None
    values |= {"it": content, "texts": list(dict.fromkeys(texts_in(to_builtins(content))))}
    return render(request, "publishing/one.html", refusal=error, **values)


def publish(request: PageRequest) -> Response:
    """Publish one thing as its preview showed it, or show the preview again with the refusal."""
    kind, key = _kind(request.path["kind"]), request.path["key"]
    offers = kind.expand(request, [offer for offer in kind.offers(request) if offer.key == key])
    token = request.form.get("confirmed")
    confirmed = [offer.key for offer in offers if token == confirmation_token(offer.texts)]
    try:
        _publish(request, kind, offers, {key: request.form.get("seen", "")}, confirmed)
    except UserError as error:
        return preview(request, error)
    return request.redirect(ONE.format(kind=kind.name, key=key))


def withdraw(request: PageRequest) -> Response:
    kind, offer = requested_offer(request)
    take_down(request, kind.name, offer.key)
    return request.redirect(offer.page or f"{PATH}?kind={kind.name}")


def take_down(request: PageRequest, kind: str, key: str) -> None:
    """Withdraw a thing, or with `waiting` in the form only the version that waits for its hour."""
    action = editions.call_off if "waiting" in request.form else editions.withdraw
    with change(request.site.office, request.acting_user, request.now) as tx:
        if kind == SESSIONS:
            call_off_resolutions(tx, int(key))
        action(tx, kind, key)


def texts_in(content: object) -> Iterator[str]:
    if isinstance(content, str) and content:
        yield content
    elif isinstance(content, dict | list | tuple):
        for part in content.values() if isinstance(content, dict) else content:
            yield from texts_in(part)


def _publish(
    request: PageRequest,
    kind: Kind,
    offers: list[Offer],
    seen: Mapping[str, str],
    confirmed: Container[str],
) -> None:
    """Publish all or none of some things, each only as the clerk has seen it.

    `seen` has the digest that was shown, by key. `confirmed` has the keys whose personal data the
    clerk has accepted.
    """
    if not seen:
        raise UserError("publishing.none_chosen")
    by_key, at = {offer.key: offer for offer in offers if offer.key in seen}, hour_of(request)
    if any(offer.has_outdated_edits for offer in by_key.values()):
        raise UserError("publishing.edits_outdated")
    if any(key not in confirmed and offer.flagged for key, offer in by_key.items()):
        raise UserError("privacy.unconfirmed")
    drafts = {}
    for key, digest in seen.items():
        if key not in by_key or (draft := by_key[key].draft) is None or draft.digest != digest:
            raise UserError("publishing.changed_meanwhile")
        drafts[key] = draft
    corrections = Corrections(kind.name, by_key.values(), request.now)
    corrections.compare(request.db)
    with change(request.site.office, request.acting_user, request.now) as tx:
        refuse_secrets(tx.connection, *drafts.values())
        corrections.withdraw(tx)
        editions.publish_all(tx, kind.name, drafts, at)


def _load_statuses(request: PageRequest, kind: Kind) -> list[PublicationStatus]:
    """Return the statuses of a kind, without unpublished meetings that are hidden from the user."""
    offers = list(kind.offers(request))
    statuses = publication_statuses(request.db, kind.name, offers, request.now)
    hidden = set(map(str, request.user.hidden_meetings() if kind.name == SESSIONS else ()))
    return [status for status in statuses if status.public or status.offer.key not in hidden]


def requested_offer(request: PageRequest) -> tuple[Kind, Offer]:
    kind = _kind(request.path["kind"])
    for publication_status in _load_statuses(request, kind):
        if publication_status.offer.key == request.path["key"]:
            return kind, publication_status.offer
    raise NotFound


def _listed(request: PageRequest) -> Kind:
    """Return the kind that the overview lists: the one in the query, or else the first."""
    return _kind(request.query.get("kind") or next(iter(kinds())))


def _kind(name: str) -> Kind:
    if name not in kinds():
        raise NotFound
    return kinds()[name]
