// Lets Scalar draw the API's reference. In the demo, a press on a role gets the token with which "Test Request" sends.
(() => {
  const TIMEOUT = 20000;
  const RENEW_BEFORE = 30000;
  const content = document.getElementById("content");
  const roles = document.getElementById("roles");
  let current = null;

  async function getToken(name) {
    const response = await fetch("/developers/api/token", {
      method: "POST",
      body: new URLSearchParams({ demo: name }),
      headers: { Accept: "application/json" },
      signal: AbortSignal.timeout(TIMEOUT),
    });
    if (!response.ok) throw new Error(`status ${response.status}`);
    const token = await response.json();
    return { name, token: token.access_token, ends: Date.now() + token.expires_in * 1000 };
  }

  // A token lasts ten minutes, and reading takes longer. One that the reader has typed stays.
  async function renewToken({ request }) {
    if (!current || request.headers.get("Authorization") !== `Bearer ${current.shown}`) return;
    if (Date.now() > current.ends - RENEW_BEFORE) Object.assign(current, await getToken(current.name));
    request.headers.set("Authorization", `Bearer ${current.token}`);
  }

  const configuration = {
    url: content.dataset.document,
    // each of these would ask another host
    proxyUrl: "",
    telemetry: false,
    withDefaultFonts: false,
    agent: { disabled: true },
    mcp: { disabled: true },
    showDeveloperTools: "never",
    hideClientButton: true,
    hideTestRequestButton: !roles,
    hideModels: true,
    hideDarkModeToggle: true,
    forceDarkModeState: "light",
    documentDownloadType: "none",
    orderSchemaPropertiesBy: "preserve",
    authentication: { preferredSecurityScheme: "bearer" },
    onRequestBuilt: renewToken,
  };
  // the policy lets the page reach only the host by which it was opened, which may be `localhost`
  if (roles) configuration.servers = [{ url: location.origin }];

  const host = document.createElement("div");
  const reference = window.Scalar.createApiReference(host, configuration);
  content.textContent = "";
  content.append(host);
  if (!roles) return;

  const status = roles.querySelector("[role=status]");
  const programs = roles.querySelector("select");
  const buttons = roles.querySelectorAll("button");
  let wanted = null;

  async function signIn(name) {
    wanted = name;
    status.textContent = "…";
    const signedIn = await getToken(name).catch(() => null);
    if (wanted !== name) return;
    current = signedIn && { ...signedIn, shown: signedIn.token };
    const chosen = current ? name : "";
    const securitySchemes = { bearer: { token: current ? current.token : "" } };
    reference.updateConfiguration({ ...configuration, authentication: { preferredSecurityScheme: "bearer", securitySchemes } });
    for (const button of buttons) button.setAttribute("aria-pressed", button.value === chosen);
    programs.value = [...programs.options].some((option) => option.value === chosen) ? chosen : "";
    status.textContent = `${current ? roles.dataset.signedIn : roles.dataset.failed} ${name}`;
  }

  for (const button of buttons) button.addEventListener("click", () => signIn(button.value));
  programs.addEventListener("change", () => programs.value && signIn(programs.value));
  roles.hidden = false;
  new ResizeObserver(() => {
    const height = getComputedStyle(roles).position === "sticky" ? roles.offsetHeight : 0;
    document.body.style.setProperty("--scalar-custom-header-height", `${height}px`);
  }).observe(roles);
})();
