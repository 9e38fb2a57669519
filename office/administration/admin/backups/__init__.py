"""Backups to a chosen disk, the recovery sheet, and restoring on a new PC."""
