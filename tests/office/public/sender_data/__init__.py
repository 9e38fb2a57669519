"""Tests of `office.public.sender_data`."""
