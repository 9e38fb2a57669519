"""Resolutions: from the draft that was voted on to the certified text and its effect."""
