// Lets people begin or continue a draft without a network. What they type stays on this device and is sent as soon as
// possible. They can continue typing in the meantime.
import { copiesOf, draftsOf, drop, keep, lastAccount, newId } from "./device.js";
import { show } from "./fields.js";
import { keepLostAnswers } from "./lost.js";
import { sendKept } from "./sending.js";

const form = document.querySelector("form[data-item]");
const words = form.dataset;
const status = document.getElementById("kept");
const AGAIN = 15000;
const NEW = "new";

const fillIn = async (account) => {
  const requestedId = location.hash.slice(1);
  const isRequested = (each) => (requestedId ? each.id === requestedId : each.item === words.item);
  const begun = (await draftsOf(account)).find(isRequested);
  const copy = (await copiesOf(account)).find(begun ? (each) => each.id === begun.id : isRequested);
  const { id, version, base } = copy ?? { id: !requestedId || requestedId === NEW ? newId() : requestedId, version: words.version, base: 0 };
  const draft = begun ?? { id, account, item: words.item, version, base, fields: {}, page: newId(), saves: 0 };
  // phones load a page again by themselves, and this must remain the same draft
  history.replaceState(null, "", `#${draft.id}`);
  for (const [name, values] of Object.entries({ ...copy?.fields, ...draft.fields })) show(form, name, values);

  // in another tab, this person may have signed out since, or another one may have signed in
  const keepOrLeave = async () => {
    if (await lastAccount() === account) return keep(draft);
    // hide this person's answers at once, since the next page may load slowly
    form.hidden = true;
    return location.replace("/app/");
  };

  // returns true if everything that was typed has been sent
  const send = async () => {
    const sent = (await sendKept()).find((each) => each.draft.id === draft.id);
    if (!sent) return Object.keys(draft.fields).length === 0;
    if (sent.refused) {
      status.textContent = sent.refused.text ?? words.kept;
      return false;
    }
    const isLeft = ([name, values]) => sent.asked.includes(name) || String(values) !== String(sent.draft.fields[name]);
    draft.fields = Object.fromEntries(Object.entries(draft.fields).filter(isLeft));
    draft.saves = (sent.draft.saves ?? 0) + 1;
    // another device has answered some of these questions, too. The draft's own page asks which answer to keep
    draft.isAsked = sent.asked.length > 0;
    if (!draft.isAsked) {
      draft.base = sent.revision;
      for (const [name, value] of Object.entries(sent.changed)) if (!draft.fields[name]) show(form, name, [value].flat());
    }
    status.textContent = words.sent;
    if (Object.keys(draft.fields).length) await keepOrLeave();
    return true;
  };

  const keepTyped = async (name) => {
    draft.fields[name] = new FormData(form).getAll(name);
    await keepOrLeave();
    status.textContent = words.kept;
  };

  form.addEventListener("input", ({ target }) => {
    if (target.name && !target.name.startsWith("_")) void keepTyped(target.name);
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const isSent = await send();
    if (draft.isAsked || (isSent && draft.base)) location.assign(`/app/drafts/${draft.id}`);
    else status.focus();
  });
  form.querySelector("[data-drop]").addEventListener("click", async () => {
    await drop(draft.id);
    location.assign("/app/");
  });
  window.addEventListener("online", send);
  setInterval(() => { if (Object.keys(draft.fields).length) void send(); }, AGAIN);
};

const begin = async () => {
  await keepLostAnswers();
  const account = await lastAccount();
  if (account) await fillIn(account);
  form.hidden = !account;
  document.querySelector("[data-unknown]").hidden = Boolean(account);
};

void begin();
