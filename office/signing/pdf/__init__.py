"""All that needs pyHanko or draws. Only child processes and commands import it."""
