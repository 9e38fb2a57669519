"""`nghitruong doctor` on a province's folder, whether or not its server runs."""

from argparse import Namespace

from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from nghitruong.cli import terminal_language
from nghitruong.cli.province_output import print_status
from nghitruong.province import settings as province_settings
from nghitruong.province.client import ProvinceClient
from nghitruong.province.province import Province
from nghitruong.province.settings import ProvinceSettings
from nghitruong.province.status import ProvinceStatus, province_status


def run(arguments: Namespace) -> int:
    """The status is 1 if the server or a council has a problem."""
    settings, language = province_settings.load(arguments.data), terminal_language()
    if arguments.support:
        raise UserError("province.doctor_support", folder=str(settings.councils_dir))
    try:
        status = ProvinceClient(settings, language).status()
    except UserError as error:
        status = _from_records(settings, language, error)
    print_status(status, as_json=arguments.json)
    if not (status.has_problems or arguments.json):
        print(text(language, "province.doctor_no_problem"))
    return int(status.has_problems)


def _from_records(settings: ProvinceSettings, language: str, why: UserError) -> ProvinceStatus:
    problems = [why]
    if not settings.has_backup_disk():
        problems.append(UserError("province.no_backup_disk", folder=str(settings.backups_dir)))
    status = province_status(Province(settings), language)
    return replace(status, problems=[error_message(language, problem) for problem in problems])
