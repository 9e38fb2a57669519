"""Tests of `office.public.lost_codes`."""
