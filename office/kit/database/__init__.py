"""The office's database: opening it, its migrations, its backup and its verification."""
