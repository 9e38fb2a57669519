"""What `test_backup_evidence.py` shares with other tests."""

from msgspec import structs

from office.administration.admin.health.measures import CHECKS_USED, assess_level
from office.administration.admin.health.runner import check_site, installation_of
from tests.nghitruong.cli.typed import asked, done
from tests.office.administration.admin.backups.helpers import house as house


def row(house, name):
    installation = installation_of(house.site, "en")
    installation.settings = structs.replace(installation.settings, security_level="3")
    measures = assess_level(installation, check_site(house.site, "en", CHECKS_USED)).measures
    installation.close()
    return next(measure for measure in measures if measure.name == name)


def command(house, folder, *options, **environment):
    folder.mkdir(exist_ok=True)
    done(asked("backup", "--data", house.doors.settings.data_dir, folder, *options, **environment))
