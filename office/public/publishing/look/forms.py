"""The council's names and address, and its statement of accessibility."""

from office.kit.forms import (
    ChoiceField,
    DateField,
    DialField,
    EmailField,
    Form,
    LongTextField,
    TextField,
)

SIZES = {"province": "look.province", "commune": "look.commune"}


class PortalForm(Form):
    name = TextField("look.name", required=True)
    title = TextField("look.portal_title", longest=80)
    name_en = TextField("look.name_en")
    title_en = TextField("look.title_en", longest=80)
    address = TextField("look.address", width=6)
    phone = DialField("look.phone")
    email = EmailField("look.email")
    responsible = TextField("look.responsible", width=6)
    data_protection = TextField("look.data_protection", width=6)
    size = ChoiceField("look.size", SIZES, default="province", width=6)
    works = LongTextField("look.works")
    lacks = LongTextField("look.lacks")
    help = LongTextField("look.help")
    tested_on = DateField("look.tested_on")
    tested_by = TextField("look.tested_by")
