"""The checks behind the health page and `nghitruong doctor`, and the alerts that they raise."""
