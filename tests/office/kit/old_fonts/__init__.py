"""Tests of TCVN3 and VNI."""
