"""What `test_upgrade.py` shares with other tests."""

from office.kit.database.migrate import find_migrations, migrations, run_missing


def migrate_again(connection, name):
    connection.execute(migrations.delete().filter_by(name=name))
    run_missing(connection, find_migrations())
