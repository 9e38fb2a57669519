"""Adds an appraisal to the demonstration's first draft, and edits the brief of its item."""

from hub.auth.service import Door
from office.home.item_briefs.extracts import PREPARE
from office.kit.fingerprints import fingerprint_of
from office.sessions.documents.rules import Kind
from tests.office.sessions.documents.papers import Papers

ITEM = "i41"
PREVIEW = f"/office/sessions/1/documents/briefs?item={ITEM}"
APPRAISAL = "I. NHẬN XÉT\n1. Đề nghị làm rõ nguồn vốn.\n2. Đề nghị bổ sung phương án tái định cư."
ANSWER = "Lấy từ dự phòng ngân sách tỉnh"


def edit_brief(office):
    """Hide a clause, answer a point and link a promise. The demonstration links a petition."""
    facts = {"item": ITEM, "kind": Kind.VERIFICATION, "title": "Thẩm tra dự án Đường ven biển"}
    Papers(office.office, office.settings).add([APPRAISAL], **facts)
    office.work(PREPARE.name)
    parts = brief_of(office)
    office.send(PREVIEW, act="hide", line=parts["decisions"][0]["key"])
    point = parts["appraisal"][0]["key"]
    office.send(PREVIEW, act="answer", line=point, answer=ANSWER, seen=fingerprint_of(""))
    office.send(PREVIEW, act="promise", promise="1:245")


def brief_of(office):
    """Return the lines of each part, as a delegate's tablet gets them."""
    tablet = office.visitor("HG027", Door.SEAT).browser
    brief = tablet.get(f"/shelf/brief?session=1&item={ITEM}").raise_for_status().json()
    assert not brief["preparing"]
    return {part["name"]: part["lines"] for part in brief["parts"]}
