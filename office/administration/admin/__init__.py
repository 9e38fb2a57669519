"""The administrator's pages, which replace the shell and the settings file."""
