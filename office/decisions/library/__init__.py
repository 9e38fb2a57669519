"""The texts of the acts in the register: import, search, and checks of drafts against them."""
