// The server under a peer on Node. Arguments: PORT and, for TLS, a file with a certificate and its key.
const { readFileSync } = require("node:fs");
const http = require("node:http");
const https = require("node:https");

exports.listen = () => {
  const [port, certificate] = process.argv.slice(2);
  const pem = certificate && readFileSync(certificate);
  const server = pem ? https.createServer({ cert: pem, key: pem }) : http.createServer();
  return server.listen({ host: "127.0.0.1", port: Number(port), backlog: 4096 });
};
