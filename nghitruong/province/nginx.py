"""nginx's configuration. It names no council, so adding one needs no reload."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from string import Template
from tempfile import TemporaryDirectory

from hub.errors import UserError
from nghitruong.province.settings import ProvinceSettings

STOP_SECONDS = 10


class Config(Template):
    delimiter = "%"  # nginx has its own use for the dollar sign


SITE = Config(r"""map $http_upgrade $nghitruong_upgrade { default upgrade; '' close; }
limit_conn_zone $binary_remote_addr$host zone=nghitruong_province:10m;
server {
    %listen
    server_name "~^(?<nghitruong_host>[a-z0-9-]{1,48})\.%domain$";
    client_max_body_size 101m;  # a package of the exchange; hubs and portals accept less
    limit_conn nghitruong_province 512;
    access_log off;  # the path of a sign-in link is a key
    error_log stderr emerg;  # so is that of a failed request; a missing socket is logged as crit
    proxy_http_version 1.1;
    proxy_set_header Host $http_host;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Forwarded-Proto $scheme;
    proxy_set_header Upgrade $http_upgrade;
    proxy_set_header Connection $nghitruong_upgrade;
    proxy_read_timeout 120s;
    proxy_buffering off;
    location / {
        proxy_pass http://unix:%sockets/$nghitruong_host.sock;
        error_page 502 504 = @unavailable;
    }
    location @unavailable {
        proxy_pass http://unix:%sockets/_unavailable;
    }
}
""")
HTTPS = Config("""listen %port ssl;
    listen [::]:%port ssl;
    ssl_certificate     /etc/ssl/%domain.pem;  # for *.%domain
    ssl_certificate_key /etc/ssl/%domain.key;
    ssl_protocols TLSv1.2 TLSv1.3;""")
STANDALONE = Config("""%user
daemon off;
pid %folder/nginx.pid;
error_log stderr crit;
worker_rlimit_nofile 8192;
events { worker_connections 4096; }
http {
    client_body_temp_path %folder; proxy_temp_path %folder; fastcgi_temp_path %folder;
    uwsgi_temp_path %folder; scgi_temp_path %folder;
    %site
}
""")


def site_config(settings: ProvinceSettings) -> str:
    """Without HTTPS it listens on this machine only."""
    listen = f"listen 127.0.0.1:{settings.port};"
    if settings.scheme == "https":
        listen = HTTPS.substitute(port=settings.port, domain=settings.domain)
    domain = re.escape(settings.domain)
    return SITE.substitute(listen=listen, domain=domain, sockets=settings.sockets_dir)


def find_nginx() -> str:
    program = shutil.which("nginx") or shutil.which("nginx", path="/usr/sbin")
    if program is None:
        raise UserError("province.no_nginx")
    return program


@contextmanager
def running_nginx(settings: ProvinceSettings) -> Iterator[subprocess.Popen[bytes]]:
    """Run an nginx as this user, for the demonstration and the benchmark."""
    with TemporaryDirectory(prefix="nghitruong-nginx-") as folder:
        config = Path(folder, "nginx.conf")
        user = "user root;" if os.geteuid() == 0 else ""  # or its workers can't open the sockets
        site = site_config(settings)
        config.write_text(STANDALONE.substitute(user=user, folder=folder, site=site))
        command = [find_nginx(), "-e", "stderr", "-p", folder, "-c", str(config)]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL) as process:
            try:
                yield process
            finally:
                process.terminate()
                process.wait(STOP_SECONDS)
