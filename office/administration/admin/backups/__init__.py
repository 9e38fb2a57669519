"""Backups to a chosen disk, the recovery sheet, and restoring on a new PC.

The recovery sheet is a printed code that decrypts the installation's keys, which are stored beside
the backups. The record is the database of the sessions, and the office is that of all other work.
To stage a backup is to unpack it into a temporary folder, from which a restore installs it. A
misfit is a failed verification.
"""
