"""The short list of models that an administrator chooses from."""

from functools import cache
from pathlib import Path

from msgspec import Struct, toml

PURPOSES = ("speech", "similarity")
HUGGING_FACE = "https://huggingface.co"


class Choice(Struct, frozen=True, kw_only=True):
    """A model on Hugging Face, as `choices.toml` describes it."""

    name: str
    purpose: str
    title: str
    repository: str
    revision: str = "main"
    licence: str
    megabytes: int
    timestamps: bool = False  # whether a speech model is decoded with timestamp tokens
    files: dict[str, str]

    @property
    def quality(self) -> str:
        """The catalogue key of what is known about its quality."""
        return f"ml_models.quality_{self.name.replace('-', '_')}"

    def url(self, file: str, server: str = HUGGING_FACE) -> str:
        return f"{server.strip().rstrip('/')}/{self.repository}/resolve/{self.revision}/{file}"


@cache
def all_choices() -> list[Choice]:
    content = Path(__file__).with_suffix(".toml").read_bytes()
    return toml.decode(content, type=dict[str, list[Choice]])["model"]


def choices_for(purpose: str) -> dict[str, Choice]:
    """Return a purpose's models by name, the default first."""
    return {choice.name: choice for choice in all_choices() if choice.purpose == purpose}
