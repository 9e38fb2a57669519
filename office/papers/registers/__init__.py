"""What the registers of papers in and out share: tabs, years, files, secrecy and printing."""
