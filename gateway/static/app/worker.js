// The worker of the app. It supplies the app's files. If the network is off or hangs, or the platform is down, it also
// supplies a page that says so, and the empty forms of items that were opened. The gateway adds `KEPT` before this text.
// Pages with personal data are never cached.
const CACHES = "onehall-app-";
const CACHE = CACHES + KEPT.version;
// the scripts and style sheets that a page links
const LINKED = /\/static\/v-[\w/.-]+\.(?:js|css)(?:\?colour=\w+)?/g;
// the start page, and the pages from there to a certificate
const TO_CERTIFICATES = /^\/app\/(me|certificates(\/[\w-]+)?)?$/;
// here the kept page says that the sign-out has worked on this device (app/sign-out.js)
const SIGNED_OUT = "/app/signed-out";
const OUTAGES = [502, 503, 504];
// how many milliseconds a page may take before the kept one is shown
const SHORT_WAIT = 4000;
const LONG_WAIT = 20000;

const cachesOfTheApp = async () => (await caches.keys()).filter((name) => name.startsWith(CACHES));

// While gateways are replaced, one of another version may answer. Its files and pages do not fit these, so the worker is
// not installed, and the browser tries again when the next page of the app is opened.
const require = (fits) => { if (!fits) throw new Error("a gateway of another version has answered"); };

const keepFile = async (cache, file) => {
  const response = await fetch(file, { cache: "reload" });
  // nobody may keep a file of another version under this URL (gateway/web/static_files.py)
  require(response.ok && response.headers.get("Cache-Control") !== "no-cache");
  await cache.put(file, response);
};

// without cookies, the gateway cannot know who asks, so its answer has no personal data
const keep = async (cache, url, language) => {
  const headers = language ? { "Accept-Language": language } : {};
  const response = await fetch(url, { credentials: "omit", cache: "reload", headers });
  if (!response.ok) return;
  const linked = (await response.clone().text()).match(LINKED) ?? [];
  require(linked.every((file) => KEPT.files.includes(file)));
  await cache.put(url, response);
};

// fetch the pages of the previous worker again, since they link files that no longer exist
const pagesBefore = async () => {
  const pages = new Map();
  for (const name of await cachesOfTheApp()) {
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      const { pathname } = new URL(request.url);
      const kept = await cache.match(request);
      if (pathname.startsWith(KEPT.offline)) pages.set(pathname, kept.headers.get("Content-Language"));
    }
  }
  return pages;
};

const install = async () => {
  const pages = await pagesBefore();
  const cache = await caches.open(CACHE);
  try {
    await Promise.all(KEPT.files.map((file) => keepFile(cache, file)));
    await keep(cache, KEPT.offline, pages.get(KEPT.offline));
    require(await cache.match(KEPT.offline));
  } catch (error) {
    await caches.delete(CACHE);
    throw error;
  }
  pages.delete(KEPT.offline);
  for (const [page, language] of pages) await keep(cache, page, language).catch(() => {});
  await self.skipWaiting();
};

const activate = async () => {
  for (const name of await cachesOfTheApp()) if (name !== CACHE) await caches.delete(name);
  await self.clients.claim();
};

const keptPage = async ({ pathname }) => {
  const cache = await caches.open(CACHE);
  const item = pathname.match(/^\/app\/items\/([\w-]+)(\/apply)?$/)?.[1];
  return (item && await cache.match(`${KEPT.offline}/items/${item}`)) || (await cache.match(KEPT.offline)) || Response.error();
};

// device.js owns the database, so this must not create it
const hasCertificates = () => new Promise((resolve) => {
  const request = indexedDB.open("onehall-app");
  request.onupgradeneeded = () => request.transaction.abort();
  request.onerror = () => resolve(false);
  request.onsuccess = ({ target: { result: database } }) => {
    database.transaction("facts").objectStore("facts").get("certificates").onsuccess = ({ target }) => resolve(target.result?.length > 0);
    database.close();
  };
});

const sleep = (milliseconds) => new Promise((resolve) => { setTimeout(resolve, milliseconds); });

// whether the last page came from the cache. People who go on from there should not wait long for each further page
let isDown = false;

const timeOut = async (url) => {
  await sleep(SHORT_WAIT);
  const isUrgent = isDown || url.pathname === SIGNED_OUT || (TO_CERTIFICATES.test(url.pathname) && await hasCertificates());
  if (!isUrgent) await sleep(LONG_WAIT - SHORT_WAIT);
};

// Returns nothing if the platform is down. The gateway's own error page stays, since it says more and has the app's tabs.
// Only on the way to a certificate, and after a sign-out, is the kept page more useful.
const fetchPage = async (request, url) => {
  const response = await fetch(request);
  const isToCertificates = TO_CERTIFICATES.test(url.pathname);
  const isOfGateway = response.headers.has("Content-Language");
  if (OUTAGES.includes(response.status) && (isToCertificates || url.pathname === SIGNED_OUT || !isOfGateway)) return undefined;
  // a connection can also hang in the middle of a page
  if (isToCertificates) await response.clone().blob();
  return response;
};

const openPage = async (request, url) => {
  // "Try again" waits as long as the browser does, or no page would ever open on a very slow network
  const isRetry = request.referrer === url.origin + url.pathname + url.search;
  const fetched = fetchPage(request, url).catch(() => undefined);
  const response = await (isRetry ? fetched : Promise.race([fetched, timeOut(url)]));
  isDown = !response;
  return response ?? keptPage(url);
};

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  // a form that was sent must not pass through here, since Safari sometimes loses its content (app/pressing.js)
  if (request.method !== "GET") return;
  const url = new URL(request.url);
  if (request.mode === "navigate") {
    event.respondWith(openPage(request, url));
  } else if (url.origin === self.location.origin && KEPT.files.includes(url.pathname + url.search)) {
    // a file that has changed has another URL, so no page has to wait for the network
    event.respondWith(caches.match(request).then((kept) => kept ?? fetch(request)));
  }
});
