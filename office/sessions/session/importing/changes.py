"""What an import changes in a stored session, in words: for the preview and for the shell."""

from functools import partial

from hub.catalogue import text
from hub.meeting.base import HALL
from hub.meeting.people import Person
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Meeting, Sitting
from office.kit.rendering import format_iso_date, hours
from office.sessions.session.importing.differences import Differences, after

_BY_TITLE = ("sittings_added", "sittings_gone", "rooms_changed", "items_added", "items_gone")
LabelledValues = dict[str, str]  # values by the key of their label


def format_sitting(sitting: Sitting) -> str:
    """Return a sitting's title, day and hours. The day is not repeated if the title has it."""
    when = format_iso_date(sitting.starts)
    title = (
        sitting.title + when[5:] if sitting.title.endswith(when[:5]) else sitting.title
    )  # lacks the year
    return " · ".join(
        filter(None, (title, "" if when in title else when, hours(sitting.starts, sitting.ends)))
    )


def changes(
    differences: Differences, old: Meeting, plan: Plan, language: str
) -> dict[str, list[str]]:
    new, t = after(old, plan), partial(text, language)
    item, describe = partial(_item, language), partial(_describe_change, language)
    lines = {
        "votes_lost": _voting_only(
            old, [*differences.people_gone, *differences.people_changed], new
        ),
        "votes_gained": _voting_only(
            new, [*differences.people_added, *differences.people_changed], old
        ),
        "details": [
            describe(_detail(key, was), _detail(key, now)) for key, was, now in differences.details
        ],
        "sittings": [" → ".join(map(format_sitting, pair)) for pair in differences.sittings],
        "presiding": [f"{_chair(old)} → {_chair(new)}"] if differences.presiding else [],
        **{key: list(getattr(differences, key)) for key in _BY_TITLE},
        "items_changed": [
            f"{now.title} · {describe(item(was, old), item(now, new))}"
            for was, now in differences.items_changed
        ],
        "items_moved": [f"{title}: {was} → {now}" for title, was, now in differences.items_moved],
        **_of_people(differences, old, new, language),
        "others": [t(key) for key in differences.others],
    }
    return {
        t(f"office.diff_{key}", count=len(section)): section
        for key, section in lines.items()
        if section
    }


def _of_people(
    differences: Differences, old: Meeting, new: Meeting, language: str
) -> dict[str, list[str]]:
    person, describe = partial(_person, language), partial(_describe_change, language)
    return {
        "people_added": [f"{entry.name} ({entry.id})" for entry in differences.people_added],
        "people_gone": [f"{entry.name} ({entry.id})" for entry in differences.people_gone],
        "people_changed": [
            f"{entry.name} ({entry.id}) · "
            f"{describe(person(old.people[entry.id], old), person(entry, new))}"
            for entry in differences.people_changed
        ],
    }


def _voting_only(meeting: Meeting, people: list[Person], other: Meeting) -> list[str]:
    """Return the names of those who vote in `meeting` but not in `other`.

    They are joined into one line, so that the preview folds none of them away.
    """
    here, there = (
        {person.id for person in entry.people.values() if person.mandate}
        for entry in (meeting, other)
    )
    names = [person.name for person in people if person.id in here and person.id not in there]
    return [", ".join(names)] if names else []


def _describe_change(language: str, was: LabelledValues, now: LabelledValues) -> str:
    return "; ".join(
        f"{text(language, key)}: {was[key] or '–'} → {now[key] or '–'}"
        for key in now
        if was[key] != now[key]
    )


def _detail(key: str, value: str) -> LabelledValues:
    label = f"office.session_{key}" if key in ("name", "number", "kind") else f"office.{key}"
    return {label: format_iso_date(value) if key in ("starts", "ends") else value}


def _chair(meeting: Meeting) -> str:
    person = meeting.people.get(meeting.rooms[HALL].presiding or "")
    return person.name if person else "–"


def _item(language: str, item: Item, meeting: Meeting) -> LabelledValues:
    sitting, parent = meeting.sittings.get(item.sitting), meeting.items.get(item.parent or "")
    return {
        "office.item": item.title,
        "office.kind": text(language, f"office.kind_{item.kind}"),
        "office.presenter": item.presenter,
        "office.minutes": str(item.minutes or ""),
        "office.sitting": sitting.title if sitting else "",
        "office.importing.resolution": item.resolution,
        "office.importing.part_of": parent.title if parent else "",
    }


def _person(language: str, person: Person, meeting: Meeting) -> LabelledValues:
    group, room = meeting.groups.get(person.group or ""), meeting.rooms.get(person.room)
    return {
        "office.name": person.name,
        "office.importing.votes": text(language, "office.importing.yes") if person.mandate else "",
        "office.duty": ", ".join(text(language, f"doors.role_{role}") for role in person.roles),
        "office.title": person.title,
        "office.group": f"{group.name} ({group.id})" if group else "",
        "office.seat": person.seat or "",
        "office.importing.room": room.name if room else "",
        "office.importing.represents": person.represents or "",
    }
