"""What the leak test plants and allows for the list of the communes' portals."""

from db.engine import write
from office.papers.exchange.levels import Relation
from office.papers.exchange.tables import listed

MARKED = {"exchange_listed": "name relation portal"}
NOT_CRAWLED = {}


def plant(council):
    bodies = (
        ("HĐND xã Tân Phú", Relation.COMMUNE, "https://tan-phu.example"),
        ("Sở zzcoquan", "", "https://zzdiachi.example"),
    )
    with write(council.papers.office) as connection:
        for code, (name, relation, portal) in enumerate(bodies):
            row = {"name": name, "relation": relation, "portal": portal, "phone": "zzdienthoai"}
            connection.execute(listed.insert().values(code=f"zzmaso{code}", words="", **row))
    return []
