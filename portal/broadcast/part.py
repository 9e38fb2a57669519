"""Serves a player its seat, its HLS playlist and its segments. Nothing here may be cached."""

from math import ceil
from time import monotonic
from weakref import WeakKeyDictionary

from starlette.responses import JSONResponse, Response

from hub.auth.limits import address_key
from hub.clock import localtime
from portal.broadcast.player import shelf_of
from portal.broadcast.seats import Seats
from portal.broadcast.storage import LISTED, MODES, Listing
from portal.kit.page import Page
from portal.kit.portal import Portal
from portal.kit.requests import PortalRequest
from portal.live.public_state import get_live_view

BUFFERED = 3  # segments that a player wants before it starts
_seats: WeakKeyDictionary[Portal, Seats] = WeakKeyDictionary()


def seats_of(request: PortalRequest) -> Seats:
    most, pictures = request.settings.broadcast_viewers, request.settings.broadcast_pictures
    return _seats.setdefault(request.portal, Seats(most, pictures))


def seat(request: PortalRequest) -> Response:
    """Give the player a seat or keep its own. Return as JSON what is on air, and its mode."""
    shelf, seats, sent_key = shelf_of(request), seats_of(request), request.form.get("seat", "")
    if not shelf.is_offered():
        return JSONResponse({"state": "off"})
    key = (
        sent_key
        if seats.use(sent_key, monotonic())
        else seats.take(address_key(request.address), monotonic())
    )
    if key is None:
        return JSONResponse({"state": "full"})
    shelf.want()
    has_picture = seats.lend_picture(key, monotonic(), wanted=request.form.get("mode") != "audio")
    mode = "video" if has_picture else "audio"
    return JSONResponse({"seat": key, "mode": mode} | _state(request, shelf.listing()))


def _state(request: PortalRequest, listing: Listing | None) -> dict[str, object]:
    """Return what the player should show: on, starting, off, lost, closed or suspended."""
    if listing is None:
        return {"state": "lost"}
    if not listing.run:  # a state secret is not named as the cause
        standing = get_live_view(request).sitting.standing
        return {"state": standing if standing in ("closed", "suspended") else "off"}
    lacks = {"unheard": listing.unheard, "unseen": listing.unseen}
    return {
        "state": "on" if listing.count >= BUFFERED else "starting",
        "run": listing.run,
        "delay": round(listing.delay + (BUFFERED + 1) * listing.seconds),
        **{name: f"{localtime(since):%H:%M}" for name, since in lacks.items() if since},
    }


def playlist(request: PortalRequest) -> Response:
    """Serve the playlist of the current run to a player that has a seat."""
    shelf, mode = shelf_of(request), request.path["mode"]
    listing = shelf.listing()
    seated = seats_of(request).use(request.path["seat"], monotonic())
    if not (seated and mode in MODES and listing and listing.run == request.path["run"]):
        return Response(status_code=404)
    shelf.want()  # in a pocket, a phone plays on but runs no script
    numbers = listing.last(LISTED)
    lines = [
        "#EXTM3U\n#EXT-X-VERSION:3",
        f"#EXT-X-TARGETDURATION:{ceil(listing.seconds)}",
        f"#EXT-X-MEDIA-SEQUENCE:{numbers.start}",
        *(f"#EXTINF:{listing.seconds},\n{listing.name(mode, number)}" for number in numbers),
    ]
    return Response("\n".join(lines) + "\n", media_type="application/vnd.apple.mpegurl")


def segment(request: PortalRequest) -> Response:
    """Serve a segment to a player that has a seat; a video one only if the seat has the picture."""
    seats, key, name = seats_of(request), request.path["seat"], request.path["name"]
    seated = seats.use(key, monotonic(), segments=1)
    allowed = seated and ("-audio-" in name or seats.has_picture(key))
    data = allowed and shelf_of(request).segment(f"{name}.ts")
    return Response(data, media_type="video/mp2t") if data else Response(status_code=404)


ROUTES = [
    Page("/broadcast/seat", post=seat),
    Page("/broadcast/{seat}/{run}-{mode}.m3u8", playlist),
    Page("/broadcast/{seat}/{name}.ts", segment),
]
