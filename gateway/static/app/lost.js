// If the connection fails while a form is sent, the browser shows its own page, and people open the app again. This finds
// what has perhaps not arrived: answers of a draft (watching.js), which are then sent later, and other forms (typed.js),
// which are filled in again.
import { add, lastAccount } from "./device.js";

const PLACE = "onehall-typed";
const ANSWERS = "onehall-answers";

// Notes the answers that were not saved yet when a draft's page was left, or `null` if there are none.
export const noteAnswers = (draft) => {
  if (draft) sessionStorage.setItem(ANSWERS, JSON.stringify(draft));
  else sessionStorage.removeItem(ANSWERS);
};

// Keeps these answers on the device, since the gateway has not got them.
export const keepLostAnswers = async () => {
  const draft = JSON.parse(sessionStorage.getItem(ANSWERS));
  // after a sign-out, nothing of this account stays here
  if (draft && draft.account === await lastAccount()) await add(draft);
  noteAnswers(null);
};

// Returns whether this tab has a form that was typed into, and has not arrived.
export const hasUnsentForm = () => sessionStorage.getItem(PLACE) !== null;

// Notes that a form has perhaps not arrived. Returns the URL of the form's page.
export const lostForm = () => {
  const kept = JSON.parse(sessionStorage.getItem(PLACE)) ?? {};
  const lost = Object.values(kept).filter((entry) => entry.isSent && !entry.isAnswered);
  // a phone belongs to one person, so this is also for somebody who has not signed in
  for (const entry of lost) Object.assign(entry, { isSent: false, isLost: true, isOnPhone: true });
  if (lost.length) sessionStorage.setItem(PLACE, JSON.stringify(kept));
  return lost.sort((one, other) => other.at - one.at)[0]?.page;
};
