"""Forms on WTForms that take what an office types and say what is wrong at the field."""

from office.kit.forms.fields import (
    ChoiceField,
    DateField,
    DialField,
    EmailField,
    Field,
    Invalid,
    LongTextField,
    NumberField,
    PhoneField,
    TextField,
)
from office.kit.forms.form import Form

__all__ = (
    "ChoiceField",
    "DateField",
    "DialField",
    "EmailField",
    "Field",
    "Form",
    "Invalid",
    "LongTextField",
    "NumberField",
    "PhoneField",
    "TextField",
)
