"""Tests of `office.public.news`."""
