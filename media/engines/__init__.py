"""The SFU engines, and what they share."""
