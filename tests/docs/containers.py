"""What a test's machine needs to run containers without an image registry.

The stand-ins have the names of the official images and do what deploy/compose.yaml asks of those.
"""

# Before anything is installed, the machine's own files are the Debian of all stand-ins.
# It is a container itself: its disk is an overlay, which cannot carry another, and it may make no
# control groups. A build sees the real machine's network, so it must not make one of its own.
PREPARE = """(set -e
mkdir -p /var/lib/containers /etc/containers
mount -t tmpfs -o mode=700 tmpfs /var/lib/containers
tar --create --one-file-system --directory / --file /var/lib/containers/debian.tar .
cat >/etc/containers/containers.conf <<end
[containers]
cgroups = "disabled"
netns = "host"
[engine]
cgroup_manager = "cgroupfs"
end
) && export BUILDAH_ISOLATION=chroot"""

# Without its list of short names, Podman knows no registry to ask.
STAND_INS = r"""(set -e
rm -f /etc/containers/registries.conf.d/*
cd "$(mktemp -d)"
podman import --quiet --change ENV=PATH=/usr/sbin:/usr/bin \
    --change ENV=NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt \
    /var/lib/containers/debian.tar debian:bookworm-slim
rm /var/lib/containers/debian.tar
cat >start <<'end'
set -e
if [ ! -e "$PGDATA/PG_VERSION" ]; then
    echo "$POSTGRES_PASSWORD" >/tmp/password
    initdb --username "$POSTGRES_USER" --pwfile /tmp/password --encoding UTF8
    echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
    echo "CREATE DATABASE $POSTGRES_DB" | postgres --single postgres
fi
exec postgres -c listen_addresses='*'
end
cat >postgres <<'end'
FROM debian:bookworm-slim
RUN mkdir /etc/postgresql-common && \
    echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.conf && \
    DEBIAN_FRONTEND=noninteractive apt-get install --no-install-recommends postgresql-15 && \
    install -d -m 700 -o postgres -g postgres /var/lib/postgresql/data
COPY start /start
ENV PATH=/usr/lib/postgresql/15/bin:/usr/bin PGDATA=/var/lib/postgresql/data
USER postgres
STOPSIGNAL SIGINT
CMD ["sh", "/start"]
end
cat >redis <<'end'
FROM debian:bookworm-slim
RUN apt-get install --no-install-recommends redis-server
# The official image is built without protected mode.
ENTRYPOINT ["sh", "-c", "exec \"$@\" --protected-mode no", "sh"]
end
podman build --pull-never --file postgres --tag postgres:15 .
podman build --pull-never --file redis --tag redis:7 .
)"""
