// `oidc-provider` with its default settings. It is given only what every installation must give: a client, accounts with
// their claims, and the levels that it knows.
//
// A test replaces the accounts with PUT /people, and says who signs in with the header `x-who`. The page that asks for
// consent is the provider's own.

import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const given = JSON.parse(process.argv[2]);
let people = {};

const provider = new Provider(given.issuer, {
  clients: [
    {
      client_id: "onehall",
      client_secret: given.secret,
      redirect_uris: [given.redirectUri],
      grant_types: ["authorization_code", "refresh_token"],
    },
  ],
  claims: { profile: ["name", "id_number", "groups"] },
  acrValues: ["2", "3"],
  findAccount: (context, id) => people[id] && { accountId: id, claims: () => ({ ...people[id], sub: id }) },
});

provider.use(async (context, next) => {
  if (context.path === "/people") {
    people = JSON.parse(await text(context.req));
    context.status = 204;
    return undefined;
  }
  if (!context.path.startsWith("/interaction/")) return next();
  const { prompt } = await provider.interactionDetails(context.req, context.res);
  if (prompt.name !== "login") return next();
  return provider.interactionFinished(context.req, context.res, { login: { accountId: context.get("x-who"), acr: "2" } });
});

provider.listen(new URL(given.issuer).port, "127.0.0.1", () => process.stdout.write("ready\n"));
