"""Tests of `office.public.subscriptions`."""
