"""The form of the council's profile."""

from office.administration.profile.rules import is_abolished, parse_name
from office.kit.council.profile import LEVEL_WORDS, CouncilLevel
from office.kit.forms import ChoiceField, Field, Form, Invalid, TextField

LEVELS = {str(level): f"profile.level_{level}" for level in CouncilLevel}


class ProfileForm(Form):
    """The council's name, level and places. The level may be left out if the name states it."""

    name = TextField("profile.name", required=True, longest=120)
    level = ChoiceField("profile.level", LEVELS)
    venue = TextField("profile.venue")
    place = TextField("profile.place", longest=80)

    def validate_name(self, field: Field) -> None:
        stated, name = parse_name(field.data)
        chosen = self.level.data
        if not any(letter.isalnum() for letter in name):
            raise Invalid(field, "profile.name_missing")
        if is_abolished(name):
            raise Invalid(field, "profile.level_abolished")
        if not stated and not chosen:
            raise Invalid(field, "profile.level_missing")
        if stated and chosen and stated != chosen:
            raise Invalid(field, "profile.level_differs", name, word=LEVEL_WORDS[stated])
