"""Citizens who follow a topic by e-mail or Zalo, and their daily digest.

A topic is something on the portal, such as a petition, a delegate, a commune or some words. An
invitation asks an address to confirm its subscriptions. A digest is one message with the day's
events, which are numbered; a subscriber's `last_event` is the highest that is dealt with.
"""
