"""Who certifies a resolution, and in which capacity."""

from hub.catalogue import text
from hub.meeting.personnel.offices import Office, offices_in
from hub.record.shapes import PersonRecord
from office.official.document import Signer
from office.record.account import Account
from office.record.minutes.paper import candidates

CAPACITIES = ("chair", "vice_chair", "deputy", "presiding")
_BY_OFFICE = {Office.CHAIR: "chair", Office.VICE_CHAIR: "deputy"}


def may_certify(account: Account) -> list[PersonRecord]:
    return candidates(account)["chair"]


def capacity_by_post(title: str) -> str:
    return next((_BY_OFFICE[each] for each in offices_in(title) if each in _BY_OFFICE), "presiding")


def _post_of(account: Account, person: PersonRecord) -> str:
    """Return a person's capacity, by the session's own elections or else by their title."""
    elected = {
        candidate.person: capacity_by_post(post.name)
        for election in account.export.elections
        for candidate in election.candidates
        for post in election.posts
        if candidate.id in election.elected and post.id == candidate.post
    }
    if elected.get(person.id, "presiding") != "presiding":
        return elected[person.id]
    listed = capacity_by_post(person.title)
    return "presiding" if listed == "chair" and "chair" in elected.values() else listed


def is_council_chair(signer: Signer) -> bool:
    return signer.capacity == text("vi", "resolutions.as_chair")


def signer_of(account: Account, chosen: str | None, capacity: str | None) -> Signer:
    """The council's chair certifies, whoever presides: Law 72/2025/QH15, Article 32(5)."""
    chairs = (entry for entry in may_certify(account) if _post_of(account, entry) == "chair")
    person = next(chairs, account.people.get(account.chair))
    if chosen:
        still = next((entry for entry in may_certify(account) if entry.id == chosen), None)
        person, capacity = (still, capacity) if still else (person, None)
    post = _post_of(account, person) if person else "presiding"
    # By law a vice-chair certifies while the post is vacant, so not on the chair's behalf.
    capacity = capacity or ("vice_chair" if post == "deputy" else post)
    name, id = (person.name, person.id) if person else ("", account.chair)
    return Signer("chair", text("vi", f"resolutions.as_{capacity}"), name, id)
