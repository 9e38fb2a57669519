"""Make Redis clients that trust only the certificate which their address names, if it names one.

redis-py alone adds that certificate to all of the machine's authorities.
"""

import ssl
from collections.abc import Mapping
from socket import socket
from typing import Any

import redis
from redis import asyncio as redis_asyncio

AUTHORITY_OPTIONS = ("ssl_ca_certs", "ssl_ca_path", "ssl_ca_data")


class _Connection(redis.SSLConnection):
    def _wrap_socket_with_ssl(self, sock: socket) -> ssl.SSLSocket:
        return _context(self, self.certificate_password).wrap_socket(
            sock, server_hostname=self.host
        )


class _AsyncConnection(redis_asyncio.SSLConnection):
    def _connection_arguments(self) -> Mapping[str, Any]:
        options = self.ssl_context
        options.context = options.context or _context(options, options.password)
        return super()._connection_arguments()


def redis_client(address: str, **options: Any) -> redis.Redis:
    """Return a blocking client, like `Redis.from_url`."""
    client = redis.Redis.from_url(address, **options)
    pool = client.connection_pool
    if pool.connection_class is redis.SSLConnection and _names_authority(pool.connection_kwargs):
        pool.connection_class = _Connection
    return client


def async_redis_client(address: str, **options: Any) -> redis_asyncio.Redis:
    """Return a client for an event loop, like `redis.asyncio.Redis.from_url`."""
    client = redis_asyncio.Redis.from_url(address, **options)
    pool = client.connection_pool
    is_tls = pool.connection_class is redis_asyncio.SSLConnection
    if is_tls and _names_authority(pool.connection_kwargs):
        pool.connection_class = _AsyncConnection
    return client


def _names_authority(options: Mapping[str, Any]) -> bool:
    return any(map(options.get, AUTHORITY_OPTIONS))


def _context(options: Any, password: str | None) -> ssl.SSLContext:
    """Return a context from the TLS options that both kinds of connection keep under one name."""
    context = ssl.create_default_context(
        cafile=options.ca_certs, capath=options.ca_path, cadata=options.ca_data
    )
    context.check_hostname = options.check_hostname
    context.verify_mode = options.cert_reqs
    if options.certfile:
        context.load_cert_chain(options.certfile, options.keyfile, password)
    if ciphers := getattr(options, "ssl_ciphers", None) or getattr(options, "ciphers", None):
        context.set_ciphers(ciphers)
    if least := getattr(options, "ssl_min_version", None) or getattr(options, "min_version", None):
        context.minimum_version = least
    return context
