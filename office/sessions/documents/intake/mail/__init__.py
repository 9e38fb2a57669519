"""Reads the attachments of saved e-mails."""
