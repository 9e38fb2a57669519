"""Tests of `office.casework`."""
