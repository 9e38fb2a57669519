"""Registers the evaluation of answers and the question to the voters."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.evaluation import confirming, judging
from office.petitions.evaluation.demo import add_demo_voices
from office.petitions.evaluation.rights import ASKED, LISTEN
from office.petitions.evaluation.today import to_confirm, to_judge, today
from office.petitions.records import PATH
from office.petitions.rights import EVALUATE

JUDGE, CONFIRM = f"{PATH}/{{id}}/evaluate", f"{PATH}/{{id}}/confirm"

SLICE = Slice(
    pages=[
        Page(judging.PATH, EVALUATE.allowed, get=judging.following, post=judging.take_back),
        Page(JUDGE, EVALUATE.allowed, get=judging.page, post=judging.decide),
        Page(f"{PATH}/{{id}}/evaluate/files/{{file}}", EVALUATE.allowed, get=judging.evidence),
        Page(confirming.PATH, ASKED, get=confirming.every),
        Page(CONFIRM, LISTEN, get=confirming.page, post=confirming.answer),
    ],
    entries=[
        Entry(Area.PETITIONS, "evaluation.title", judging.PATH, count=to_judge, pages=[JUDGE]),
        Entry(
            Area.PETITIONS, "evaluation.asking", confirming.PATH, count=to_confirm, pages=[CONFIRM]
        ),
    ],
    today=today,
    manual="petition-report",
    demo=add_demo_voices,
)
