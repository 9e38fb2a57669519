"""Tests of `office.sender_data`."""
