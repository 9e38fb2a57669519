"""Signatures on outgoing papers, and the check of any signed PDF."""
