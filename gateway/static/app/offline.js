// The page without a network: what was begun on this device, and the forms that can be filled in.
import { certificatesOf, copiesOf, draftsOf, forget, keptItems, lastAccount } from "./device.js";
import { keepLostAnswers, lostForm } from "./lost.js";
import { finishSignOutWhenOnline, isSigningOut } from "./sign-out.js";

const list = (name, entries) => {
  const section = document.querySelector(`[data-${name}]`);
  for (const [url, text] of entries) {
    const link = document.createElement("a");
    link.className = "govuk-link";
    link.href = url;
    link.textContent = text;
    const row = document.createElement("li");
    row.className = "oh-row";
    row.append(link);
    section.querySelector("ul").append(row);
  }
  section.hidden = entries.length === 0;
};

// each certificate opens on this page, as large as on its own page
const showCertificates = (kept) => {
  const section = document.querySelector("[data-certificates]");
  // today's date in this time zone, in the gateway's format
  const today = new Date(Date.now() - new Date().getTimezoneOffset() * 60000).toISOString().slice(0, 10);
  // somebody who wanted to open the certificates probably wants to show one now
  const wanted = location.pathname === "/app/certificates" ? kept[0] : kept.find(({ number }) => location.pathname === `/app/certificates/${number}`);
  for (const { number, name, until, page } of kept) {
    const row = section.querySelector("template").content.cloneNode(true);
    row.querySelector("summary span").textContent = name;
    const isOver = Boolean(until) && today > until;
    const card = document.adoptNode(new DOMParser().parseFromString(page, "text/html").body.firstChild);
    const isEarly = today < (card.dataset.from ?? "");
    card.classList.toggle("oh-shown--over", isOver || isEarly);
    row.querySelector("[data-early]").hidden = !isEarly;
    row.querySelector("[data-over]").hidden = !isOver;
    row.querySelector("[data-card]").append(card);
    row.querySelector("details").open = number === wanted?.number;
    section.append(row);
  }
  section.hidden = kept.length === 0;
};

const begin = async () => {
  if (isSigningOut()) {
    document.querySelector("[data-signed-out]").hidden = false;
    finishSignOutWhenOnline();
    // the app may have been closed before it had deleted everything
    return forget();
  }
  document.querySelector("[data-draft-safe]").hidden = !location.pathname.startsWith("/app/drafts/");
  // this URL may only be for sending a form, so try again with the page where it was typed
  const page = lostForm() ?? (location.pathname === "/app/offline" && "/app/");
  if (page) document.querySelector("main a.govuk-button").href = page;
  await keepLostAnswers();
  const account = await lastAccount();
  document.querySelector("[data-sign-out]").hidden = !account;
  showCertificates(await certificatesOf(account));
  const items = account ? await keptItems() : [];
  const unsent = await draftsOf(account);
  document.querySelector("[data-unsent]").hidden = unsent.length === 0;
  const copies = await copiesOf(account);
  const drafts = [...unsent, ...copies.filter((copy) => !unsent.some(({ id }) => id === copy.id))];
  const names = new Map(items.map(({ code, name }) => [code, name]));
  list("begun", drafts.filter(({ item }) => names.has(item)).map(({ id, item }) => [`/app/items/${item}/apply#${id}`, names.get(item)]));
  list("forms", items.map(({ code, name }) => [`/app/items/${code}/apply#new`, name]));
};

void begin();
