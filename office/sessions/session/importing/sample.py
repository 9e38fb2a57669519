"""The blank workbook that the import page offers."""


def blank_xlsx(language: str) -> bytes:
    from office.sessions.session.reading.template import template_xlsx

    return template_xlsx(language=language)
