"""Delegates meet their voters, and what the voters ask for is typed: there or at the counter."""
