"""Tests of the calendars and the weekly work schedule."""
