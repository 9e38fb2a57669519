"""Which pictures there are, and in which scene each is taken."""

from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "docs/pictures"
OVERVIEW = ROOT / "docs/pictures/sitting.png"
FAILED = ROOT / "artefacts/pictures"
LANGUAGES = ("vi", "en")


class Scene(NamedTuple):
    """One run of the hub: the hall's time at which it begins, and the pictures it gives."""

    begins: str
    pictures: tuple[str, ...]


# The days are those of nghitruong/demo/council.json, whenever the pictures are taken.
SCENES = {
    "eve": Scene(
        "2026-12-07 15:00",
        (
            "office-prepare",
            "office-cards",
            "office-groups",
            "office-list",
            "office-import",
            "office-today",
            "tablet-sign-in",
            "wall-pairing",
        ),
    ),
    "arrival": Scene(
        "2026-12-08 07:30",
        ("tablet-check-in", "home-door", "desk-attendance", "desk-lobby", "desk-before"),
    ),
    "sitting": Scene(
        "2026-12-10 09:25",
        (
            "desk-speaking",
            "tablet-floor",
            "wall-speaker",
            "desk-menu",
            "desk-vote-prepare",
            "desk-vote-open",
            "tablet-vote",
            "wall-vote",
            "sitting",
            "desk-vote-declare",
            "tablet-result",
            "wall-result",
            "desk-hands",
            "desk-break",
            "desk-close",
            "office-paper",
            "office-questioning",
            "watch",
        ),
    ),
    "office": Scene(
        "2026-12-10 09:25",
        (
            "office-convening",
            "office-documents",
            "office-compare",
            "office-intake",
            "office-minutes",
            "office-resolutions",
            "office-register",
            "office-replay",
            "tablet-reader",
            "tablet-notes",
            "tablet-offline",
            "desk-presenting",
            "administrator",
            "archive",
            "assignments",
            "backup",
            "calendar",
            "centre",
            "centre-wall",
            "connections",
            "council",
            "delegation",
            "doing-tasks",
            "escalation",
            "exchange",
            "feedback",
            "feedback-answering",
            "feedback-counter",
            "feedback-reporting",
            "feedback-setup",
            "giving-tasks",
            "guide-official",
            "health",
            "hidden-content",
            "invitations",
            "kpi",
            "ledger",
            "letters",
            "meeting-papers",
            "merging-bodies",
            "petition-answers",
            "petition-report",
            "library",
            "petitions",
            "portal-results",
            "publishing",
            "resolution-life",
            "roster",
            "rules",
            "signatures",
            "signing",
            "staff-accounts",
            "supervision",
            "tasks",
            "voter-meetings",
            "word",
        ),
    ),
    "special": Scene(
        "2026-12-10 09:25",
        ("remote-room", "closed-sittings", "elections", "verifiable", "verifiable-voting"),
    ),
    "voters": Scene("2026-12-10 09:25", ("my-work", "briefs", "voter-messages", "voter-questions")),
    "question": Scene("2026-12-10 09:25", ("tablet-question",)),
    "news": Scene("2026-12-07 15:00", ("news",)),
    "bodies": Scene("2026-12-03 08:10", ("online", "small-meetings")),
    "consultations": Scene("2026-12-10 09:25", ("consultations", "commenting")),
    "following": Scene("2026-12-07 15:00", ("following",)),
    "erasure": Scene("2026-12-10 09:25", ("erasure", "personal-data")),
    "inbox": Scene("2026-12-10 09:25", ("citizen-inbox", "contact")),
    "installation": Scene("2026-12-07 15:00", ("first-run", "rehearsal", "install", "restore")),
}
