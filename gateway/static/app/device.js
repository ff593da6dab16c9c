// What the app keeps on this device: what was typed without a network, copies of the drafts that were opened, the
// certificates that people want to have here, and the empty forms of items that were opened. All but the forms belong to
// one account. For this, scripts get an id of the account that does not show whose it is.
const DATABASE = "onehall-app";
const OFFLINE = "/app/offline";
const FORMS = `${OFFLINE}/items/`;
const MAX_FORMS = 20;
// the scripts and style sheets that a page links
const LINKED = /\/static\/v-[\w/.-]+\.(?:js|css)/g;
const FORGOTTEN_AFTER = 30 * 24 * 3600 * 1000;
const TIMEOUT = 20000;
const OPENED_WITHIN = 5000;

const open = () => new Promise((resolve, reject) => {
  // Safari 14 sometimes never answers, and people must be able to sign out all the same
  setTimeout(() => reject(new Error("the database does not open")), OPENED_WITHIN);
  const request = indexedDB.open(DATABASE, 1);
  request.onupgradeneeded = () => {
    request.result.createObjectStore("drafts", { keyPath: "id" });
    request.result.createObjectStore("facts");
  };
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

const within = async (store, mode, ask) => {
  const database = await open();
  try {
    return await new Promise((resolve, reject) => {
      const transaction = database.transaction(store, mode);
      const request = ask(transaction.objectStore(store));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } finally {
    database.close();
  }
};

export const lastAccount = () => within("facts", "readonly", (facts) => facts.get("account"));

// A certificate names its holder, so it is deleted when another person uses this device. Certificates are in the store
// "facts", since pages that are open already cannot open a database with a new store, and would lose what is typed there.
const CERTIFICATES = "certificates";
const saveCertificates = (kept) => within("facts", "readwrite", (facts) => facts.put(kept, CERTIFICATES));
const otherCertificates = async (number) =>
  ((await within("facts", "readonly", (facts) => facts.get(CERTIFICATES))) ?? []).filter((each) => each.number !== number);
export const certificatesOf = async (account) =>
  (await otherCertificates()).filter((each) => account && each.account === account);
export const keepCertificate = async (certificate) =>
  saveCertificates([certificate, ...(await otherCertificates(certificate.number))]);
export const dropCertificate = async (number) => saveCertificates(await otherCertificates(number));

// A copy has the answers of a draft that the gateway has saved (gateway/pages/filing/offline_copy.py). It is only shown, and
// never sent. Like a certificate, it is deleted when another person uses this device.
const COPIES = "copies";
const isRecent = ({ at }) => at > Date.now() - FORGOTTEN_AFTER;

// Changes the copies in one transaction, unless this account has signed out in the meantime. Returns them, the latest first.
const changeCopies = async (account, change) => {
  let copies = [];
  await within("facts", "readwrite", (facts) => {
    const owner = facts.get("account");
    facts.get(COPIES).onsuccess = ({ target }) => {
      if (!account || owner.result !== account) return;
      copies = change((target.result ?? []).filter(isRecent));
      facts.put(copies, COPIES);
    };
    return owner;
  });
  return copies;
};
export const copiesOf = (account) => changeCopies(account, (copies) => copies);
export const keepCopy = (account, copy) =>
  changeCopies(account, (copies) => [{ ...copy, at: Date.now() }, ...copies.filter(({ id }) => id !== copy.id)]);
export const dropCopies = (account, ids) => changeCopies(account, (copies) => copies.filter(({ id }) => !ids.includes(id)));

// This is one transaction, since the visitor may leave the page at any moment.
export const noteAccount = (account) => within("facts", "readwrite", (facts) => {
  facts.get("account").onsuccess = ({ target }) => {
    if (target.result !== account) for (const name of [CERTIFICATES, COPIES]) facts.put([], name);
  };
  return facts.put(account, "account");
});

// the device creates the id of a draft. Some browsers that can run the app do not have `crypto.randomUUID`
export const newId = () => "10000000-1000-4000-8000-100000000000".replace(/[018]/g, (digit) =>
  (digit ^ (crypto.getRandomValues(new Uint8Array(1))[0] & (15 >> (digit / 4)))).toString(16));

export const keep = (draft) => within("drafts", "readwrite", (drafts) => drafts.put({ ...draft, at: Date.now() }));
export const keptOf = async (account, id) => (await draftsOf(account)).find((each) => each.id === id);

// Adds answers to those that are kept for the same draft already. These belong to an earlier revision, which stays, so that
// the gateway notices what another device has changed since.
export const add = async (draft) => {
  const there = await keptOf(draft.account, draft.id);
  const { page, saves } = draft;
  const kept = there ? { ...there, page, saves, fields: { ...there.fields, ...draft.fields } } : draft;
  await keep(kept);
  return kept;
};
export const drop = (id) => within("drafts", "readwrite", (drafts) => drafts.delete(id));

// the latest first. Drafts that could not be sent for a month are deleted, whoever typed them. Safari deletes them
// after seven days of use without a visit unless the app is installed, so the pages promise no more than that
export const draftsOf = async (account) => {
  const kept = [];
  for (const draft of await within("drafts", "readonly", (drafts) => drafts.getAll())) {
    if (draft.at < Date.now() - FORGOTTEN_AFTER) await drop(draft.id);
    else if (account && draft.account === account) kept.push(draft);
  }
  return kept.sort((one, other) => other.at - one.at);
};

const cacheOfTheApp = async () => {
  if (!window.caches) return null;
  const name = (await caches.keys()).find((each) => each.startsWith("onehall-app-"));
  return name ? caches.open(name) : null;
};

// the URLs of the empty forms, the latest last
const formsIn = async (cache) =>
  (await cache.keys()).map((request) => new URL(request.url).pathname).filter((path) => path.startsWith(FORMS));

// without cookies, the gateway cannot know who asks, so the page has no personal data
const fetchInto = async (cache, path, language) => {
  const signal = AbortSignal.timeout?.(TIMEOUT);
  const response = await fetch(path, { credentials: "omit", headers: { "Accept-Language": language }, signal });
  if (response.ok) {
    // a gateway of another version has answered if the worker has not kept the page's scripts. The page would not work
    const linked = (await response.clone().text()).match(LINKED) ?? [];
    const kept = await Promise.all(linked.map((file) => cache.match(file)));
    if (!kept.every(Boolean)) return;
  }
  // only 404 means that the page is gone. After another error, the kept page stays
  if (!response.ok && response.status !== 404) return;
  await cache.delete(path);
  if (response.ok) await cache.put(path, response);
};

export const keepForm = async (item, language) => {
  const cache = await cacheOfTheApp();
  if (!cache) return;
  await fetchInto(cache, FORMS + item, language);
  for (const path of (await formsIn(cache)).slice(0, -MAX_FORMS)) await cache.delete(path);
};

// a kept page has a single language. After a change of language, fetch it again for use without a network
export const speak = async (language) => {
  const cache = await cacheOfTheApp();
  // look at each page, since the visitor may have gone on before all were fetched
  for (const path of cache ? [OFFLINE, ...(await formsIn(cache))] : []) {
    const kept = await cache.match(path);
    if (kept && kept.headers.get("Content-Language") !== language) await fetchInto(cache, path, language);
  }
};

// the items whose forms can be filled in without a network
export const keptItems = async () => {
  const cache = await cacheOfTheApp();
  const items = [];
  for (const path of cache ? await formsIn(cache) : []) {
    const page = new DOMParser().parseFromString(await (await cache.match(path)).text(), "text/html");
    items.unshift({ code: path.slice(FORMS.length), name: page.querySelector("h1").textContent });
  }
  return items;
};

// after a sign-out, nothing of this account stays here. What other accounts have typed on this device stays for them
export const forget = async () => {
  // forms that were not sent (typed.js), and answers that were not saved (app/lost.js)
  for (const name of ["onehall-typed", "onehall-answers"]) sessionStorage.removeItem(name);
  for (const draft of await draftsOf(await lastAccount())) await drop(draft.id);
  await noteAccount("");
  const cache = await cacheOfTheApp();
  for (const path of cache ? await formsIn(cache) : []) await cache.delete(path);
};
