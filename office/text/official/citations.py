"""Names the kind of a legal act that is cited by its number alone."""

from hub.catalogue import text
from hub.meeting.rules.citations import name_acts


def format_citation(citation: str, language: str) -> str:
    """Turn `72/2025/QH15` into `Luật số 72/2025/QH15`. An act that is named stays as it is."""
    return name_acts(citation, lambda kind: text(language, f"words.act_{kind}"))
