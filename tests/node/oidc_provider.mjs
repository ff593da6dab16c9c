// An external login: `oidc-provider`, in which the person is signed in already, or is at once.
//
// The test says who that is, with which algorithm and keys tokens are signed, and how wrong the clock is.

const given = JSON.parse(process.argv[2]);

const now = Date.now.bind(Date);
Date.now = () => now() + given.clockSeconds * 1000;

const { default: Provider } = await import("oidc-provider");

const provider = new Provider(given.issuer, {
  clients: [
    {
      client_id: "onehall",
      client_secret: given.secret,
      redirect_uris: given.redirectUris,
      post_logout_redirect_uris: given.signedOutUris,
      id_token_signed_response_alg: given.algorithm,
    },
  ],
  jwks: { keys: [given.key] },
  cookies: { keys: [given.secret] },
  claims: { openid: ["sub"], profile: ["name", "id_number"], acr: null, auth_time: null },
  acrValues: ["2"],
  conformIdTokenClaims: false,
  features: { devInteractions: { enabled: false }, rpInitiatedLogout: { enabled: true, logoutSource } },
  findAccount: (context, id) => ({ accountId: id, claims: () => ({ ...given.person, sub: id }) }),
  interactions: { url: (context, interaction) => `/interaction/${interaction.uid}` },
});

// the provider asks whether one wants to sign out; here its page answers by itself
async function logoutSource(context, form) {
  context.body = `<!DOCTYPE html><title>Sign out</title>${form}<button form="op.logoutForm" name="logout" value="yes">Yes</button>`;
}

provider.use(async (context, next) => {
  if (!context.path.startsWith("/interaction/")) return next();
  const details = await provider.interactionDetails(context.req, context.res);
  if (details.prompt.name === "login") {
    const result = { login: { accountId: given.person.sub, acr: "2" } };
    return provider.interactionFinished(context.req, context.res, result);
  }
  const grant = new provider.Grant({ accountId: details.session.accountId, clientId: details.params.client_id });
  grant.addOIDCScope("openid profile");
  const consent = { grantId: await grant.save() };
  return provider.interactionFinished(context.req, context.res, { consent }, { mergeWithLastSubmission: true });
});

provider.listen(new URL(given.issuer).port, "127.0.0.1", () => process.stdout.write("ready\n"));
