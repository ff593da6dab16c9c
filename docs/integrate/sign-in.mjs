// Signs one person in with OpenID Connect. sign-in.md says how to run it.
import { once } from "node:events";
import { createServer } from "node:http";
import * as client from "openid-client";

const {
  ONEHALL_ISSUER = "http://127.0.0.1:8000",
  ISSUER = ONEHALL_ISSUER,
  CLIENT_ID = "rp-test",
  CLIENT_SECRET = "onehall-demo-secret",
  REDIRECT_URI = "http://127.0.0.1:9555/callback",
} = process.env;

const withoutTls = { execute: [client.allowInsecureRequests] }; // for local runs
const options = ISSUER.startsWith("http:") ? withoutTls : undefined;
const config = await client.discovery(new URL(ISSUER), CLIENT_ID, CLIENT_SECRET, undefined, options);

const pkceCodeVerifier = client.randomPKCECodeVerifier();
const expectedState = client.randomState();
const url = client.buildAuthorizationUrl(config, {
  redirect_uri: REDIRECT_URI,
  scope: "openid profile",
  code_challenge: await client.calculatePKCECodeChallenge(pkceCodeVerifier),
  code_challenge_method: "S256",
  state: expectedState,
});

// a site keeps the verifier and the state in the visitor's session, and redirects to `url`
const { port, hostname } = new URL(REDIRECT_URI);
const server = createServer().listen(port, hostname);
await once(server, "listening");
console.log(`Open ${url}`);
const [request, response] = await once(server, "request");

const currentUrl = new URL(request.url, REDIRECT_URI);
response.setHeader("Content-Type", "text/plain; charset=utf-8");
try {
  const tokens = await client.authorizationCodeGrant(config, currentUrl, { pkceCodeVerifier, expectedState });
  const person = await client.fetchUserInfo(config, tokens.access_token, tokens.claims().sub);
  response.end(`Signed in: ${person.name}`);
} catch (error) {
  response.end(`Not signed in: ${error.error ?? error.message}`); // access_denied, if the person said no
}
server.close();
