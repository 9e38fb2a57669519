"""The same morning's less usual screens: a closed sitting, an election and a verifiable ballot."""

from types import SimpleNamespace

from hub.auth.service import Door
from hub.catalogue import text
from hub.meeting.kinds import Form, SubjectKind
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.election_state import Post
from hub.meeting.state.vote_state import Subject
from hub.meeting.verifiable.key_ceremony import BeginSealing
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.box.voter import Voter
from tests.chair_console.page import other
from tests.hub.verifiable.room import Room
from tests.pictures import sitting
from tests.pictures.council import CHAIR, CLERK
from tests.pictures.voting import OPERATORS
from tests.support.pace import PATIENCE

tell = sitting.tell


async def play(studio):
    # One person on two devices would be warned of the other.
    two_rooms = dict(zip(sitting.AT_TABLETS, OPERATORS, strict=True))
    operators = await studio.screens(two_rooms, Door.DESK, "/tablet")
    meeting = studio.council.meeting
    attendance = meeting.attendance[sitting.SITTING]
    present = [person for person, entry in attendance.items() if entry.kind in sitting.HERE]
    others = await studio.tablets(set(present) - set(sitting.AT_TABLETS.values()))
    chair = await studio.person(CHAIR, "desk")
    desks = await studio.screens(CHAIR, Door.DESK, "/desk")
    await desks.show(".stage .drum")
    await studio.take("remote-room", operators)
    await operators.close()
    await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))

    await desks.each(lambda desk: _choose(desk, "desk.private"))
    await desks.show("dialog[open]:not(.others)")
    await studio.take("closed-sittings", desks)
    await desks.escape()
    await _election(studio, desks)
    await _verifiable(studio, desks, chair, others)


async def _choose(desk, key):
    await other(desk.page, text(desk.language, key))


async def _election(studio, desks):
    clerk = await studio.person(CLERK, "desk")
    post = Post(id="uv", name="Ủy viên Ủy ban nhân dân tỉnh", seats=1)
    title = "Bầu bổ sung Ủy viên Ủy ban nhân dân tỉnh"
    await clerk.ask(PlanElection(title=title, posts=(post,)))
    *_, election = studio.council.read(studio.council.number).elections
    for name in ("Trần Văn Minh", "Lê Thị Thu Hà"):
        await clerk.ask(Nominate(election=election, post=post.id, name=name))
    await desks.each(lambda desk: _choose(desk, "desk.elections"))
    await desks.show(":text('Lê Thị Thu Hà')")
    await studio.take("elections", desks)
    await desks.escape()


async def _verifiable(studio, desks, chair, others):
    tablets = await studio.screens(sitting.AT_TABLETS, Door.SEAT, "/tablet")
    vote = PrepareVote(
        title="Cho thôi làm nhiệm vụ đại biểu Hội đồng nhân dân tỉnh",
        about=Subject(kind=SubjectKind.PROCEDURE),
        form=Form.SECRET,
        verifiable=True,
        seconds=300,
    )
    await chair.ask(vote)
    voters = {person: Voter() for person in others}
    room = Room(
        SimpleNamespace(number=studio.council.number, members={}, voters=voters), chair, others
    )
    await room.enrol()
    await desks.say("desk.box.seal")
    await studio.take("verifiable", desks)
    await desks.close()
    await chair.ask(BeginSealing())
    await room.seal(studio.council.meeting.committee.members)
    await chair.until(lambda parts: not parts["box"]["keyless"], PATIENCE)
    await chair.ask(OpenVote(vote=chair.parts["vote"]["id"]))
    await tablets.click(".ch.for")
    await tablets.show(".bx-code:visible")
    await studio.take("verifiable-voting", tablets)
