"""Writes forwarded audio and video to files, without decoding them."""
