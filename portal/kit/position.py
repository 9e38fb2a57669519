"""Reads a position as a phone gives it."""

from office.feedback.rules import Point


def point_in(asked: dict[str, str]) -> Point | None:
    try:
        lat, lon = float(asked.get("lat", "")), float(asked.get("lon", ""))
    except ValueError:
        return None
    return (lat, lon) if abs(lat) <= 90 and abs(lon) <= 180 else None
