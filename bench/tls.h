/* TLS for the load client. It checks no certificate, as it only meets the bench's own servers. */
#include <openssl/ssl.h>

enum { RECORD_OVERHEAD = 64 };

static const char CHROMIUM_CIPHERS[] =
    "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";

static SSL_CTX *tls_context; /* NULL: plain sockets */

static void use_tls(void)
{
    tls_context = SSL_CTX_new(TLS_client_method());
    SSL_CTX_set_ciphersuites(tls_context, CHROMIUM_CIPHERS);
    SSL_CTX_set_read_ahead(tls_context, 1); /* one system call a record, not two */
}

/* Go on with the handshake; return 1 when it is done, 0 while it waits, -1 if it failed. */
static int tls_connect(SSL *tls)
{
    int result = SSL_connect(tls);

    if (result != 1)
        return SSL_get_error(tls, result) == SSL_ERROR_WANT_READ ? 0 : -1;
    SSL_set0_wbio(tls, BIO_new(BIO_s_mem())); /* to encrypt asks before the clock starts */
    return 1;
}

/* Return the size in `out`, at most RECORD_OVERHEAD more. Records must be sent in this order. */
static size_t tls_encrypt(SSL *tls, unsigned char *out, const void *data, size_t size)
{
    SSL_write(tls, data, size);
    return BIO_read(SSL_get_wbio(tls), out, size + RECORD_OVERHEAD);
}

/* Read one record, and answer as recv() does. */
static ssize_t tls_receive(SSL *tls, void *into, size_t room)
{
    int size = SSL_read(tls, into, room);

    if (size > 0)
        return size;
    errno = SSL_get_error(tls, size) == SSL_ERROR_WANT_READ ? EAGAIN : ECONNRESET;
    return -1;
}

/* Name the version, the cipher and the curve of the server's certificate. */
static const char *tls_negotiated(SSL *tls)
{
    static char text[160];
    char curve[64] = "";

    if (!tls)
        return "";
    EVP_PKEY_get_group_name(X509_get0_pubkey(SSL_get0_peer_certificate(tls)), curve, sizeof curve, NULL);
    snprintf(text, sizeof text, "%s %s %s", SSL_get_version(tls), SSL_get_cipher_name(tls), curve);
    return text;
}
