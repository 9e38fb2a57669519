"""Tests of the comments on draft laws."""
