"""Tests of `office.public.consultations`."""
