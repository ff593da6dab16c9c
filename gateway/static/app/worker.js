// The worker of the app. Without a network, it supplies the app's files, a page that says so, and the empty forms of
// items that were opened. The gateway adds `KEPT` before this text. Pages with personal data are never cached.
const CACHES = "onehall-app-";
const CACHE = CACHES + KEPT.version;
// the scripts and style sheets that a page links
const LINKED = /\/static\/v-[\w/.-]+\.(?:js|css)(?:\?colour=\w+)?/g;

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

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  // a form that was sent must not pass through here, since Safari sometimes loses its content (app/pressing.js)
  if (request.method !== "GET") return;
  const url = new URL(request.url);
  if (request.mode === "navigate") {
    event.respondWith(fetch(request).catch(() => keptPage(url)));
  } else if (url.origin === self.location.origin && KEPT.files.includes(url.pathname + url.search)) {
    event.respondWith(fetch(request).catch(async () => (await caches.match(request)) ?? Response.error()));
  }
});
