"""Presenting: which versions may go before the hall, and the page that is on the wall."""
