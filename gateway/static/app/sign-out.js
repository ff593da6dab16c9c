// Signs out, with or without a network. Scripts cannot delete the session's cookies, so this sets a further one. With it, the
// gateway ends the sessions before it shows any page (gateway/pages/auth/sign_out_cleanup.py).
import { draftsOf, forget, lastAccount } from "./device.js";
import { hasUnsentForm } from "./lost.js";
import { isReachable } from "./pressing.js";
import { sendKept } from "./sending.js";

const IS_HTTPS = location.protocol === "https:";
const COOKIE = `${IS_HTTPS ? "__Host-" : ""}onehall_signing_out=1`;
const COOKIE_SECONDS = 400 * 24 * 3600;
const SIGNED_OUT = "/app/signed-out";
const AGAIN = 15000;
const PUSH_TIMEOUT = 1000;

const otherTabs = window.BroadcastChannel && new BroadcastChannel("onehall-sign-out");

export const isSigningOut = () => document.cookie.split("; ").includes(COOKIE);

export const finishSignOutWhenOnline = () => {
  const finish = async () => { if (await isReachable()) location.replace(SIGNED_OUT); };
  window.addEventListener("online", finish);
  setInterval(finish, AGAIN);
};

// the app may be closed when the network returns, and would go on showing the account's notifications
const stopNotifications = async () => {
  for (const registration of await navigator.serviceWorker.getRegistrations()) {
    for (const notification of await registration.getNotifications()) notification.close();
    await (await registration.pushManager.getSubscription())?.unsubscribe();
  }
};

// the next page may load slowly
const hidePage = () => { document.body.hidden = true; };

const signOut = async () => {
  document.cookie = `${COOKIE}; Path=/; Max-Age=${COOKIE_SECONDS}; SameSite=Lax${IS_HTTPS ? "; Secure" : ""}`;
  hidePage();
  await forget().catch(() => {});
  const late = new Promise((resolve) => { setTimeout(resolve, PUSH_TIMEOUT); });
  await Promise.race([stopNotifications().catch(() => {}), late]);
  otherTabs?.postMessage("");
  location.replace(SIGNED_OUT);
};

// With a network, this first saves what it can. People know that a form is not sent if they have left it themselves, but
// without a network they had no choice.
const wouldLoseAnswers = async () => {
  const hasDrafts = async () => (await draftsOf(await lastAccount())).length > 0;
  if (!hasUnsentForm() && !await hasDrafts()) return false;
  if (!await isReachable()) return true;
  await sendKept();
  return hasDrafts();
};

const warn = (template) => {
  document.querySelector("[data-leave]")?.closest("[role=alert]").remove();
  const warning = template.content.firstElementChild.cloneNode(true);
  warning.querySelector("[data-stay]").addEventListener("click", () => warning.remove());
  warning.querySelector("[data-leave]").addEventListener("click", signOut);
  document.getElementById("content").prepend(warning);
  warning.focus();
};

const leave = () => {
  hidePage();
  location.replace(SIGNED_OUT);
};

export const offerSignOut = () => {
  // only the pages of somebody who is signed in have it, and the offline page
  const template = document.querySelector("[data-sign-out-warning]");
  if (!template) return;
  // the offline page is where a sign-out without a network ends, so it must not lead there again
  if (isSigningOut() && document.querySelector("[data-signed-out]")) return;
  // wide screens have the button in the header, and phones on the page "me"
  for (const form of document.querySelectorAll('form[action="/app/logout"]')) {
    form.addEventListener("submit", async (event) => {
      event.preventDefault();
      if (await wouldLoseAnswers().catch(() => false)) warn(template);
      else await signOut();
    });
  }
  // this page may be in another tab, or come back from the browser's history
  otherTabs?.addEventListener("message", leave);
  for (const name of ["pageshow", "visibilitychange"]) window.addEventListener(name, () => { if (isSigningOut()) leave(); });
};
