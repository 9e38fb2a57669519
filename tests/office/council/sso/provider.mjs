// Serves the npm package oidc-provider on loopback, with its own sign-in pages, and prints its address.
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [redirect, secret, method] = process.argv.slice(2);
const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;
const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const provider = new Provider(issuer, {
  clients: [{ client_id: "hdnd", client_secret: secret, redirect_uris: [redirect], token_endpoint_auth_method: method }],
  clientAuthMethods: [method],
  jwks: { keys: [privateKey.export({ format: "jwk" })] },
  pkce: { required: () => true },
});
provider.use(async (context, next) => {
  // Its pages would load a font from the Internet.
  context.set("Content-Security-Policy", "default-src 'self' 'unsafe-inline'");
  await next();
});
server.on("request", provider.callback());
process.stdout.write(`${issuer}\n`);
process.stdin.on("end", () => process.exit()).resume();
