// Asks the browser for a passkey, and puts the result into the form. Without scripts, or in a browser without passkeys,
// the form stays hidden.
(() => {
  const TIMEOUT = 20000;
  const parsers = { create: "parseCreationOptionsFromJSON", get: "parseRequestOptionsFromJSON" };

  // Safari before 18.4 supports passkeys, but cannot convert their options from JSON or the result to JSON
  const toBytes = (text) => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (sign) => sign.charCodeAt(0));
  const toText = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes))).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  const withBytes = (each) => ({ ...each, id: toBytes(each.id) });

  const parse = (kind, options) => {
    if (PublicKeyCredential[parsers[kind]]) return PublicKeyCredential[parsers[kind]](options);
    const parsed = { ...options, challenge: toBytes(options.challenge) };
    if (options.user) parsed.user = withBytes(options.user);
    for (const list of ["allowCredentials", "excludeCredentials"]) if (options[list]) parsed[list] = options[list].map(withBytes);
    return parsed;
  };

  const write = (credential) => {
    if (credential.toJSON) return JSON.stringify(credential);
    const { id, type, response } = credential;
    const written = { transports: response.getTransports?.() };
    for (const name of ["clientDataJSON", "attestationObject", "authenticatorData", "signature", "userHandle"]) {
      if (response[name]) written[name] = toText(response[name]);
    }
    return JSON.stringify({ id, rawId: id, type, response: written, clientExtensionResults: credential.getClientExtensionResults() });
  };

  for (const form of document.querySelectorAll("form[data-passkey]")) {
    const kind = form.dataset.passkey;
    if (!window.PublicKeyCredential) continue;
    form.hidden = false;
    form.addEventListener("submit", async (event) => {
      event.preventDefault();
      const failed = form.querySelector("[data-failed]");
      failed.hidden = true;
      try {
        const response = await fetch(form.dataset.options, { method: "POST", headers: { Accept: "application/json" }, signal: AbortSignal.timeout?.(TIMEOUT) });
        if (!response.ok) throw new Error(response.status);
        const publicKey = parse(kind, await response.json());
        const credential = await navigator.credentials[kind]({ publicKey });
        form.elements.credential.value = write(credential);
        form.submit();
      } catch {
        failed.hidden = false;
      }
    });
  }
})();
