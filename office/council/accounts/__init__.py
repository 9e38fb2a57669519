"""People's accounts, devices, displays and the audit trail."""
