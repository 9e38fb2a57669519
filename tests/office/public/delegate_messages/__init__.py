"""Tests of `office.public.delegate_messages`."""
