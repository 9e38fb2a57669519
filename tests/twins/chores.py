"""The usual work that several cases need."""

from tests.simulation.files import content_of
from tests.twins.case import CLERK, SESSION, Case

DOCUMENTS = f"/office/sessions/{SESSION}/documents"
PUBLISHING = f"/office/sessions/{SESSION}/publishing"


def sample_file(case: Case, suffix: str = "pdf") -> tuple[str, bytes]:
    """Return the name and content of a file. Both have the case's mark."""
    name = f"bao-cao-{case.mark}.{suffix}"
    return name, content_of(name, "")


def upload_document(case: Case) -> int:
    """Hand a file in to the session, and return its number in the intake."""
    case.send(CLERK, f"{DOCUMENTS}/intake", "/uploads", files={"file": sample_file(case)})
    return case.query("SELECT max(id) FROM intake_file")


def file_document(case: Case, item: str) -> int:
    """Put a new document into an item's dossier, and return its version."""
    file = upload_document(case)
    facts = {"item": item, "title": case.words, "kind": "report"}
    case.send(CLERK, f"{DOCUMENTS}/intake?file={file}", f"files/{file}  ", **facts)
    return case.query("SELECT max(id) FROM document_version")


def issue_document(case: Case, item: str) -> int:
    """Send a new document to all delegates, and return its version."""
    version = file_document(case, item)
    case.send(CLERK, f"{DOCUMENTS}/issue?versions={version}", "/issue")
    return version


def publish_session(case: Case) -> None:
    """Publish a new edition with all items and documents."""
    case.send(CLERK, PUBLISHING, "/publishing ", item=True, document=True)
    case.send(CLERK, f"{PUBLISHING}/preview", "/preview")
