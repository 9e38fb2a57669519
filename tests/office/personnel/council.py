"""A session that elects and relieves people, and an office that reads it on a moving clock."""

from datetime import date
from typing import Self

from msgspec.structs import replace
from starlette.applications import Starlette

from hub.clock import localtime
from hub.meeting.kinds import Convener, Form, ItemKind
from hub.meeting.people import Sex
from hub.meeting.personnel.elections import CloseCandidates, PlanElection
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import A_MOTION, THE_DRAFT
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote
from hub.web.guard import build_middleware
from hub.web.routes import base_routes
from hub.web.sessions import NoSessions
from office.kit.changes import change
from office.personnel.queries import matter_key
from office.roster.operations import begin_term, get_or_create_unit, save_list
from office.roster.queries import delegates_on
from office.roster.rules import Delegate, with_role
from office.roster.titles import move_committee
from office.routes import office_routes, upload_paths
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.electing import Electing
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import PRESENT_80

PAGE = "/office/sessions/1/personnel"
MATTER = f"{PAGE}/items/{matter_key('9')}"
COUNCIL_CHAIR = Post(id="ct", name="Chủ tịch HĐND tỉnh", delegates_only=True)
LEGAL = "Ban Pháp chế"


class Hall(Electing):
    """Item 9 is the personnel business. It is Monday, 30 November 2026."""

    def __init__(self, *more: Item) -> None:
        super().__init__()
        added = (
            Item(id="9", title="Công tác nhân sự", kind=ItemKind.PERSONNEL, sitting="B1"),
            *more,
        )
        people = self.meeting.people
        self.meeting = replace(
            self.meeting,
            session=replace(self.meeting.session, council="HĐND tỉnh Nghệ An"),
            items=self.meeting.items | {item.id: item for item in added},
            agenda=(*self.meeting.agenda, *(item.id for item in added)),
            people=people | {"A7": replace(people["A7"], name="Lê Thị Hoa", sex=Sex.FEMALE)},
            convener=Convener.COUNCIL,
        )
        self.here(PRESENT_80)

    def elects(self, post: Post, person: str, in_favour: int = 70) -> Self:
        self.election_id = self.meeting.next_id
        self.ask(CLERK, PlanElection(title="Bầu cử", posts=(post,), item="9"))
        self.named(post.id, self.meeting.people[person].name, person=person)
        self.adopts("Thông qua danh sách", None)
        self.ask(CLERK, CloseCandidates(election=self.election_id, vote=self.vote_id))
        return self.round(post.id).result(y=in_favour)

    def adopts(self, title: str, item: str | None = "9", in_favour: int = 80) -> Self:
        about = A_MOTION if item in (None, "9") else THE_DRAFT
        self.asked(PrepareVote(title=title, item=item, form=Form.NAMED, about=about)).let_open()
        return self.pressed(PRESENT_80[:in_favour]).closed().declared()

    def annuls(self, vote: str = "") -> Self:
        self.ask(CHAIR, AnnulVote(vote=vote or self.vote_id, reason="Kiểm phiếu sai"))
        return self


class HallSessions(NoSessions):
    """Serves one hall as session 1. Its commands pass the real rules."""

    def __init__(self, hall: Hall, house) -> None:
        self.hall, self.house = hall, house

    def outlines(self):
        return {1: outline_of(self.hall.meeting)}

    def meeting(self, number, patience=0.0):
        return self.hall.meeting if number == 1 else super().meeting(number)

    def meetings(self):
        return {1: self.hall.meeting}

    def schedule(self):
        return Schedule(self.outlines(), localtime(self.house.now))

    def current(self):
        return 1

    def ask(self, number, context, commands):
        for _, command in commands:
            self.hall.ask(CLERK, command)


def serve(house, hall: Hall) -> Hall:
    """Give an office the session, and a roster in which A1 is chair and A10 heads a committee."""
    house.site = replace(house.site, sessions=HallSessions(hall, house))
    routes = [*base_routes(), *office_routes()]
    house.app = Starlette(routes=routes, middleware=build_middleware(house.site, upload_paths()))
    house.app.state.site = house.site
    people = hall.meeting.people
    listed = {id: Delegate(person=id, name=people[id].name) for id in PRESENT_80[:12]}
    listed["A1"] = with_role(replace(listed["A1"], title="Chủ tịch HĐND tỉnh"), "chair", {})
    listed["A10"] = move_committee(listed["A10"], LEGAL, LEGAL, "Trưởng ban", {})
    first_day = date(2026, 4, 1)
    with change(house.office, THE_HUB, house.now) as tx:
        save_list(tx, begin_term(tx, "XIX", "2026-2031", first_day), first_day, listed.values())
        get_or_create_unit(tx, "peoples_committee", "UBND tỉnh", first_day)
    return hall


def roster_of(house, day=date(2026, 12, 1)) -> dict[str, Delegate]:
    with house.office.connect() as connection:
        return delegates_on(connection, day)


def chairs(house, day=date(2026, 12, 1)) -> list[str]:
    return [id for id, delegate in roster_of(house, day).items() if delegate.role == "chair"]
