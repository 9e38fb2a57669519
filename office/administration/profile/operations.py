"""Save the profile, and set up what follows from it."""

from collections.abc import Iterable

from sqlalchemy import select

from office.administration.profile import rules
from office.administration.profile.forms import ProfileForm
from office.administration.profile.queries import modules_with_data
from office.council.places.tables import StoredCommune, communes
from office.council.roster.bodies import add_default_bodies
from office.kit.changes import Change
from office.kit.council import store
from office.kit.council.profile import CouncilLevel, Profile
from office.kit.database.records import fetch_all
from office.kit.derived_columns import derived_values


def save_profile(tx: Change, form: ProfileForm) -> int:
    """Save a valid form. A new level sets its modules, but leaves on those that hold data."""
    stated, name = rules.parse_name(form.data["name"])
    level = stated or CouncilLevel(form.data["level"])
    old = store.read_profile(tx.connection)
    new = Profile(level=level, name=rules.full_name(level, name))
    values = {**form.data, "level": level.value, "name": new.name, "small": new.is_commune}
    if new.is_commune != old.is_commune and not old.modules_chosen:
        usual = rules.ON_IN_A_COMMUNE if new.is_commune else rules.NEEDS
        on = rules.with_needs({*usual, *modules_with_data(tx.connection)})
        values["modules_off"] = " ".join(sorted(rules.NEEDS.keys() - on))
    if new.is_commune and new.name != old.name:
        _list_as_place(tx, old, new)
    add_default_bodies(tx, old, new)
    return store.save(tx, **values)


def _list_as_place(tx: Change, old: Profile, new: Profile) -> None:
    """Add a commune's council to the list of communes, or rename its entry.

    Petitions and voter meetings need a place, and a commune's only place is itself.
    """
    current = select(communes).where(communes.c.last_day.is_(None))
    listed = {
        (commune.kind, commune.name): commune
        for commune in fetch_all(tx.connection, StoredCommune, current)
    }
    if (new.level, new.short_name) in listed:
        return
    values = {"kind": str(new.level), "name": new.short_name}
    commune = listed.get((old.level, old.short_name)) if old.level else None
    if commune:
        tx.update(
            communes, commune.id, **values, **derived_values(communes, commune.as_dict() | values)
        )
    elif not listed:
        added = {**values, "district": "", "group_name": "", "first_day": None}
        tx.insert(communes, **added, **derived_values(communes, added))


def switch_modules(tx: Change, *, on: Iterable[str] = (), off: Iterable[str] = ()) -> None:
    modules_off = store.read_profile(tx.connection).modules_off.difference(on).union(off)
    store.save(tx, modules_off=" ".join(sorted(modules_off)), modules_chosen=True)
