"""What the technician is told about a request that was carried out."""

from hub.catalogue import text


class Notice:
    def __init__(self, key: str, **values: object) -> None:
        self.key = key
        self.values = values

    def translate(self, language: str) -> str:
        return text(language, self.key, **self.values)
