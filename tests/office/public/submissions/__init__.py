"""Tests of `office.public.submissions`."""
