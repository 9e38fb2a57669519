"""Tests of office/administration/admin/backups."""
