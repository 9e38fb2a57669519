"""Mechanisms shared by all slices, which are the office's feature packages."""
