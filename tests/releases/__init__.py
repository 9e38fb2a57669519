"""Data folders written by released versions, which every later version must open."""
