"""Compares where the marks were seen with where `marked.py` lets them go."""

from tests.office.public.publishing.marked import GOES, MARKED, Place, Scene
from tests.office.public.publishing.marks.planting import Planted

type Sightings = dict[tuple[Planted, Place], list[str]]  # the addresses and files

DECLARED = {
    (Planted(field, scene), place)
    for goes in GOES
    for field in goes.fields.split()
    for scene in goes.scenes
    for place in goes.places
}
# Many of these are keys, which get no mark, so they need not be seen.
ON_THE_PORTAL = {
    (Planted(f"{table}.{column}", Scene.OPEN), Place.PORTAL)
    for table, columns in MARKED.items()
    for column in columns.split()
}


def faults_in(seen: Sightings) -> list[str]:
    """Return each mark that went where it may not, and each that did not go where it should."""
    leaks = [
        f"leak: {field} ({scene}) reaches {place.name}: {sorted(set(where))[:3]}"
        for ((field, scene), place), where in seen.items()
        if ((field, scene), place) not in DECLARED | ON_THE_PORTAL
    ]
    unseen = [
        f"not seen: {field} ({scene}) is declared for {place.name}"
        for (field, scene), place in DECLARED - seen.keys()
    ]
    return sorted(leaks + unseen)
