"""The address of the page of devices, to which other packages lead."""

DEVICES = "/office/devices"
