"""The form that asks to follow something by e-mail or Zalo.

The answer is the same for every address, so it does not reveal who has subscribed.
"""

from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from office.public.subscriptions import rules, store
from office.public.subscriptions.jobs import invite_soon
from office.public.subscriptions.tables import Channel
from office.public.subscriptions.topics import THEME, Directory, Kind, Topic
from portal.council.layout import render_page
from portal.kit.forms import FieldError, form_key, read_line
from portal.kit.intake import UNPROVEN_TOTAL_FACTOR
from portal.kit.proof_of_work import is_valid_proof
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest

CHOICES = (Kind.COMMUNE, Kind.DELEGATE, THEME, Kind.WORDS)  # the fields of the form without a link
FEEDS: dict[str, str] = {
    Kind.PETITION: "/feeds/petitions/{}.atom",
    Kind.COMMUNE: "/feeds/places/{}.atom",
}


def show(request: PortalRequest, refusal: UserError | None = None) -> Response:
    directory = Directory(request.db, request.now, request.language)
    try:
        topic = _linked(request, directory)
    except UserError as error:  # the visitor may choose something else
        topic, refusal = None, refusal or error
    return render_page(
        request,
        "subscribe/form.html",
        status_of(refusal) if refusal else 200,
        refusal=refusal,
        key=form_key(request),
        directory=directory,
        topic=topic,
        feed=FEEDS.get(topic.kind, "").format(topic.key) if topic else "",
        channels=store.channels(request.db, request.settings),
        rules=rules,
    )


def send(request: PortalRequest) -> Response:
    try:
        channel = _save(request)
    except UserError as error:
        return show(request, error)
    return request.redirect(f"{store.PATH}/sent?by={channel}")


def sent(request: PortalRequest) -> Response:
    """Show the page that asks the visitor to confirm the message they will get.

    In a demonstration, it also links to the local Zalo simulator.
    """
    by_zalo = request.query.get("by") == Channel.ZALO
    url = request.settings.zalo_api_url
    is_simulated = request.portal.heard.sitting.mark and url.startswith("http://127.0.0.1")
    return render_page(
        request,
        "subscribe/sent.html",
        channel=Channel.ZALO if by_zalo else Channel.MAIL,
        simulator=url if by_zalo and is_simulated else "",
        rules=rules,
    )


def _save(request: PortalRequest) -> Channel:
    """Store the form's request unless it was sent before, and return its address's channel."""
    key = store.key_of(request.settings)
    directory = Directory(request.db, request.now, request.language)
    linked = _linked(request, directory)
    asked = store.Request(
        form_key=form_key(request),
        topics=[linked] if linked else _chosen(request, directory),
        address=_address(request, store.channels(request.db, request.settings)),
        language=request.language,
    )
    is_new = not store.is_repeated(request.db, key, asked)
    if is_new:
        _limit(request)
        with write(request.office) as connection:
            if store.add_request(connection, request.settings, asked, request.now):
                invite_soon(connection)
    return store.channel_of(asked.address)


def _linked(request: PortalRequest, directory: Directory) -> Topic | None:
    kind, key = request.query.get("kind", ""), request.query.get("key", "")
    return directory.find(kind, key) if key else None


def _chosen(request: PortalRequest, directory: Directory) -> list[Topic]:
    """Return the topics that the form's fields name. At least one is required."""
    topics = []
    for field in CHOICES:
        if key := read_line(request, field):
            try:
                topics.append(directory.find(field, key))
            except UserError as error:
                raise FieldError(field, error.reason, **error.values) from None
    if not topics:
        raise UserError("subscribe.choose_one")
    return list(dict.fromkeys(topics))


def _address(request: PortalRequest, channels: list[Channel]) -> str:
    """Return the form's address. Refuse it unless one of these channels can reach it."""
    if not channels:
        raise UserError("subscribe.off")
    address = store.parse_address(read_line(request, "address"))
    if not address or store.channel_of(address) not in channels:
        raise FieldError("address", f"subscribe.bad_{'_'.join(channels)}")
    return address


def _limit(request: PortalRequest) -> None:
    """Count the form against the rate limits.

    It may use only a part of the shared ones, so that following never keeps a complaint out.
    """
    settings, form = request.settings, request.form
    if not is_valid_proof(form.get("key", ""), form.get("proof", ""), settings.portal_work_bits):
        shared = settings.portal_plain_reports_hour
        request.limit("subscribe", max(1, shared - 1))
        in_all = shared * UNPROVEN_TOTAL_FACTOR // 2
        request.portal.limits.take("subscribe in all", in_all, "", request.now)
    request.portal.intake.limit(request)
