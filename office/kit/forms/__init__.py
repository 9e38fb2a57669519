"""WTForms forms and fields that parse input leniently and report errors at each field."""

from office.kit.forms.fields import (
    CheckboxesField,
    ChoiceField,
    DateField,
    DialField,
    EmailField,
    Field,
    Invalid,
    LongTextField,
    NameField,
    NumberField,
    PhoneField,
    SelectField,
    TextField,
)
from office.kit.forms.form import Form, with_ticks

__all__ = (
    "CheckboxesField",
    "ChoiceField",
    "DateField",
    "DialField",
    "EmailField",
    "Field",
    "Form",
    "Invalid",
    "LongTextField",
    "NameField",
    "NumberField",
    "PhoneField",
    "SelectField",
    "TextField",
    "with_ticks",
)
