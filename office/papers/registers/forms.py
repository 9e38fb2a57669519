"""What the forms of both registers share."""

from office.kit.forms import ChoiceField, Invalid

NOT_SECRET = "none"
LEVELS = {value: f"registers.secrecy_{value}" for value in (NOT_SECRET, "c", "b", "a")}
IN_FILES = {NOT_SECRET: ("không", "thường", "bình thường")}


class SecrecyField(ChoiceField):
    """Offers the levels of state secrecy, but accepts only "not secret".

    Any other choice is refused with a hint about where such a paper must be registered.
    """

    def __init__(self, **more: object) -> None:
        super().__init__("registers.secrecy", LEVELS, IN_FILES, default=NOT_SECRET, **more)

    def parse(self, raw_value: str) -> str:
        if super().parse(raw_value) != NOT_SECRET:
            raise Invalid(self, "registers.secret_refused")
        return NOT_SECRET
