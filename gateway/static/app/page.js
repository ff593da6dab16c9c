// Runs on every page of the app. It registers the worker, keeps what is needed without a network, sends what was typed
// without one, and offers to install the app. `#device` has the id of the signed-in account for scripts.
import { draftsOf, keepCopy, keepForm, noteAccount, speak } from "./device.js";
import { noteAnswers } from "./lost.js";
import { sendOnlyWithNetwork } from "./pressing.js";
import { dropOldCopies, sendKept } from "./sending.js";
import { isSigningOut, offerSignOut } from "./sign-out.js";
import { watch } from "./watching.js";

// the start page, and the pages that follow when a draft was filed or deleted
const AFTER_A_DRAFT = /^\/app\/($|cases|joint)/;
const banner = document.getElementById("device");
const account = banner?.dataset.account;
const form = document.querySelector("form[data-draft]");
// a draft that was begun on this page without a network (form.js). Now the gateway's page is here, which is empty
const begunHere = location.pathname.endsWith("/apply") && location.hash.match(/^#([\da-f]{8}-[\da-f-]{27})$/)?.[1];

const offerToInstall = () => {
  const offer = document.querySelector("[data-install]");
  if (!offer) return;
  window.addEventListener("beforeinstallprompt", (event) => {
    event.preventDefault();
    offer.hidden = false;
    offer.querySelector("button").onclick = () => event.prompt();
  });
  window.addEventListener("appinstalled", () => { offer.hidden = true; });
  // in Apple's browsers, people can only install an app from the menu. Only these browsers say here whether it is
  // installed
  document.querySelector("[data-install-apple]").hidden = navigator.standalone !== false;
};

const showNotice = (text, url, name) => {
  const line = document.createElement("p");
  const link = document.createElement("a");
  link.className = "govuk-link";
  link.href = url;
  link.textContent = name;
  line.append(text, " ", link);
  banner.append(line);
  banner.hidden = false;
};

const sendWhatWaits = async (putBack) => {
  const waiting = await draftsOf(account);
  for (const { draft, refused, asked, changed } of waiting.length ? await sendKept() : []) {
    const url = `/app/drafts/${draft.id}`;
    const isHere = form?.dataset.draft === url;
    const page = refused?.page ?? { address: `/app/items/${draft.item}/apply`, name: banner.dataset.look };
    if (refused) showNotice(refused.text ?? banner.dataset.kept, page.address, page.name);
    // do not load the page again, since somebody may already be typing. It keeps its own revision, so its script also
    // gets what another device has changed since the page was loaded
    else if (isHere && !asked.length) await putBack(draft, changed);
    else if (!isHere && draft.id !== begunHere) showNotice(banner.dataset.sent, `${url}/questions/all`, banner.dataset.goOn);
  }
  if (!begunHere || (await draftsOf(account)).some(({ id, isAsked }) => id === begunHere && !isAsked)) return;
  location.replace(`/app/drafts/${begunHere}/questions/all`);
};

offerSignOut();
sendOnlyWithNetwork(document.querySelector("script[data-not-sent]").dataset.notSent);

const prepareWorker = async () => {
  await navigator.serviceWorker?.register("/app/worker.js", { scope: "/app/" }).catch(() => {});
  // a page that was not fetched is fetched with the next page
  await speak(document.documentElement.lang).catch(() => {});
};

const begin = async () => {
  offerToInstall();
  // on a bad network this may take minutes. Meanwhile the device must know who is signed in, and keep what they type
  const prepared = prepareWorker();
  if (!account || isSigningOut()) return;
  // the gateway has answered, so it also has the answers that were sent with the previous page
  noteAnswers(null);
  form?.addEventListener("draft-copied", ({ detail }) => { void keepCopy(account, detail); });
  const [, putBack] = await Promise.all([noteAccount(account), form && watch(form, account, banner.dataset.kept)]);
  const copy = JSON.parse(banner.dataset.copy ?? "null");
  if (copy) await keepCopy(account, copy);
  await sendWhatWaits(putBack);
  await putBack?.();
  if (AFTER_A_DRAFT.test(location.pathname)) await dropOldCopies(account).catch(() => {});
  const item = copy?.item ?? location.pathname.match(/^\/app\/items\/([\w-]+)/)?.[1];
  if (!item) return;
  await prepared;
  await navigator.serviceWorker?.ready;
  await keepForm(item, document.documentElement.lang);
};

void begin();
