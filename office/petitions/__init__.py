"""Voters' petitions (kiến nghị cử tri), from the meeting in the commune to the voters' word."""
