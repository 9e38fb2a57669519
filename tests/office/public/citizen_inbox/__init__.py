"""Tests of `office.public.citizen_inbox`."""
