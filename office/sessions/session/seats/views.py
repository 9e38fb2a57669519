"""The pages of the hall's plan: the picture, one seat at a time, and another plan from a file."""

from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.sitting import names
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.sitting.rooms import ChangeSeats
from hub.meeting.state.meeting import SeatPlan
from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.kit.parsed_uploads import ParsedUploads
from office.kit.rendering import paper_mark, render
from office.sessions.session.access import (
    SessionContext,
    get_session,
    require_unchanged,
    run_commands,
)
from office.sessions.session.seats import rules
from office.sessions.session.seats.picture import picture_of


class SeatPages:
    def __init__(self) -> None:
        self.uploads = ParsedUploads("seats", SeatPlan)

    def hand_in(self, request: PageRequest) -> Response:
        context = get_session(request)
        try:
            if request.upload is None or not request.upload.name:
                raise UserError("office.no_file")
            plan = rules.read_plan(request.upload.content)
        except UserError as error:
            return _seats(request, context, plan_refusal=error)
        upload = self.uploads.add(request, request.upload.name, plan)
        return request.redirect(f"{context.path}/seats/plan/{upload}")

    def preview(self, request: PageRequest) -> Response:
        return self._preview(request, get_session(request))

    def store(self, request: PageRequest) -> Response:
        context, parsed_upload = get_session(request), self.uploads.find(request)
        try:
            run_commands(request, context, ChangeSeats(seats=parsed_upload.read))
        except UserError as error:
            return self._preview(request, context, error)
        self.uploads.delete(request)
        return request.redirect(f"{context.path}/seats?saved")

    def _preview(
        self, request: PageRequest, context: SessionContext, error: UserError | None = None
    ) -> Response:
        parsed_upload = self.uploads.find(request)
        return render(
            request,
            "seats/preview.html",
            held=context,
            page="seats",
            refusal=error,
            upload=request.path["upload"],
            filename=parsed_upload.name,
            picture=picture_of(parsed_upload.read, context.meeting.people.values()),
            before=len(context.meeting.plan.seats),
        )


def seats(request: PageRequest) -> Response:
    return _seats(request, get_session(request))


def printed(request: PageRequest) -> Response:
    context = get_session(request)
    people = [person for person in context.meeting.people.values() if person.seat or person.mandate]
    return render(
        request,
        "seats/printed.html",
        held=context,
        page="seats",
        picture=picture_of(context.meeting.plan, people),
        people=sorted(people, key=lambda person: names.sort_key(person.name)),
        labels={seat.id: seat.label for seat in context.meeting.plan.seats},
        mark=paper_mark(context.meeting, request.user.language),
    )


def sit(request: PageRequest) -> Response:
    """Seat somebody; whoever sat there takes the seat that became free."""
    context, seat = get_session(request), request.form.get("seat", "")
    try:
        require_unchanged(request, _seat_assignments(context))
        run_commands(
            request, context, *rules.seating(context.meeting, seat, request.form.get("person", ""))
        )
    except UserError as error:
        return _seats(request, context, error, seat=seat)
    return request.redirect(f"{context.path}/seats?saved")


def generate(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        plan, changes = rules.generated(context.meeting)
        run_commands(request, context, ChangeSeats(seats=plan), *changes)
    except UserError as error:
        return _seats(request, context, plan_refusal=error)
    return request.redirect(f"{context.path}/seats?saved")


def _seats(
    request: PageRequest,
    context: SessionContext,
    error: UserError | None = None,
    *,
    plan_refusal: UserError | None = None,
    seat: str = "",
) -> Response:
    """Render the seat plan with the form of the chosen seat.

    `error` belongs to that form, and `plan_refusal` to uploading or generating a plan.
    """
    people = told_apart(context.meeting).values()
    picture = picture_of(context.meeting.plan, people)
    chosen = seat or request.query.get("seat", "")
    return render(
        request,
        "seats/seats.html",
        400 if error or plan_refusal else 200,
        held=context,
        page="seats",
        refusal=error,
        plan_refusal=plan_refusal,
        picture=picture,
        chosen=next(
            (drawn_seat for drawn_seat in picture.seats if drawn_seat.seat.id == chosen), None
        ),
        people=sorted(people, key=lambda person: names.sort_key(person.name)),
        seen=fingerprint_of(_seat_assignments(context)),
        saved="saved" in request.query,
    )


def _seat_assignments(context: SessionContext) -> list[tuple[str, str | None]]:
    """Return everybody's seat, to detect a change made meanwhile."""
    return [(person.id, person.seat) for person in context.meeting.people.values()]
