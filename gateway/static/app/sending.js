// Sends what was typed without a network, but only for the account that typed it. The gateway says who is signed in and
// adds a seal, and refuses data with another account's seal. The id of a draft was created on the device, so a draft
// that is sent twice is saved once.
import { copiesOf, draftsOf, drop, dropCopies, keep, keepCopy } from "./device.js";

const TIMEOUT = 30000;

const post = (url, opener, fields) => fetch(url, {
  method: "POST",
  body: new URLSearchParams([["_opener", opener], ["acting", ""], ...fields]),
  headers: { Accept: "application/json" },
  // the other tabs wait for this one
  signal: AbortSignal.timeout?.(TIMEOUT),
});

const only = (fields, names) => Object.fromEntries(Object.entries(fields).filter(([name]) => names.includes(name)));

const send = async (draft, opener) => {
  const changes = Object.entries(draft.fields);
  const response = await post(`/app/drafts/${draft.id}`, opener, [
    ["idempotency_key", draft.id],
    ["item", draft.item],
    ["item_version", draft.version],
    ["base", draft.base],
    ["begun_offline", 1],
    // answers that a phone has kept may name no page
    ...(draft.page ? [["_save", `${draft.page}.${(draft.saves ?? 0) + 1}`]] : []),
    ...changes.map(([name]) => ["changed", name]),
    ...changes.flatMap(([name, values]) => values.map((value) => [name, value])),
  ]);
  const payload = await response.json().catch(() => ({}));
  if (!response.ok) {
    // the draft was filed or deleted on another device. The answer then names the page with more about it
    if (response.status === 404 && payload.page) await drop(draft.id);
    return { draft, refused: { text: payload.said ?? payload.detail, page: payload.page } };
  }
  if (payload.copy) await keepCopy(draft.account, payload.copy);
  const asked = payload.conflicts.map(({ field }) => field);
  // another device has answered these questions, too. The draft's own page asks which answer to keep
  if (asked.length) await keep({ ...draft, fields: only(draft.fields, asked), isAsked: true });
  else await drop(draft.id);
  return { draft, revision: payload.revision, changed: payload.changed, asked };
};

const askWho = (query = "") =>
  fetch(`/app/who${query}`, { headers: { Accept: "application/json" }, signal: AbortSignal.timeout?.(TIMEOUT) });

// Deletes the copies of drafts that were filed or deleted, on this device or another one.
export const dropOldCopies = async (account) => {
  const copied = (await copiesOf(account)).map(({ id }) => id);
  if (!copied.length) return;
  const response = await askWho("?with_drafts=true");
  if (!response.ok) return;
  const { drafts } = await response.json();
  await dropCopies(account, copied.filter((id) => !drafts.includes(id)));
};

const sendAll = async (sent) => {
  const response = await askWho();
  if (!response.ok) return;
  const { account, opener } = await response.json();
  for (const draft of await draftsOf(account)) if (!draft.isAsked) sent.push(await send(draft, opener));
};

// only one tab sends at a time. Returns the outcome for each draft that got an answer before the network was lost, or
// nothing if nobody is signed in
export const sendKept = () => {
  const sent = [];
  const sending = () => sendAll(sent).catch(() => {}).then(() => sent);
  return navigator.locks ? navigator.locks.request("onehall-app-sending", sending) : sending();
};
