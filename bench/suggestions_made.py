"""The labelled pairs of petitions, and many others from the same communes and hamlets."""

import csv
import random
import tomllib
from pathlib import Path
from typing import NamedTuple

from office.casework.petitions.likeness.terms import analyze_text

DATA = Path(__file__).parent / "data"
FORMS = (
    "{subject}{where} {problem}, đề nghị {request}.",
    "Cử tri phản ánh {lower}{where} {problem}. Đề nghị cấp có thẩm quyền {request}.",
    "Đề nghị {request} vì {lower}{where} {problem}.",
    "{subject}{where} {problem}, lại {second}; bà con mong sớm {request}.",
    "Từ năm {year}, {lower}{where} {problem}. Kiến nghị tỉnh {request}.",
)


class Pair(NamedTuple):
    half: str
    commune: str
    petition: str
    paraphrase: str
    near_miss: str
    near_miss_commune: str


def labelled_pairs(half: str) -> list[Pair]:
    with (DATA / "similar_petitions.tsv").open(encoding="utf-8") as file:
        rows = csv.reader(file, delimiter="\t", quoting=csv.QUOTE_NONE)
        return [Pair(*row) for row in rows if row and row[0] == half]


def other_petitions(pairs: list[Pair], count: int) -> list[tuple[str, str]]:
    """Return different texts, each with its commune. Half of them name a hamlet."""
    chance = random.Random(48)
    groups = [
        {name: parts.split("|") for name, parts in group.items()}
        for group in tomllib.loads((DATA / "other_petitions.toml").read_text("utf-8"))["group"]
    ]
    hamlets = {pair.commune: [f"thôn {number}" for number in range(1, 7)] for pair in pairs}
    for pair in pairs:
        hamlets[pair.commune] += analyze_text(pair.petition).hamlets.values()
    made: dict[str, str] = {}
    while len(made) < count:
        commune = chance.choice(list(hamlets))
        hamlet = chance.choice(hamlets[commune])
        places = (f" ở xã {commune}", f" ở {hamlet}", f" tại {hamlet}, xã {commune}")
        where = chance.choice(("", *places))
        made[_compose(chance, chance.choice(groups), where)] = commune
    return list(made.items())


def _compose(chance: random.Random, group: dict[str, list[str]], where: str) -> str:
    subject = chance.choice(group["subjects"])
    problem, second = chance.sample(group["problems"], 2)
    return chance.choice(FORMS).format(
        subject=subject,
        lower=subject.lower(),
        where=where,
        problem=problem,
        second=second,
        request=chance.choice(group["requests"]),
        year=chance.randrange(2019, 2027),
    )
