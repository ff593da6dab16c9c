// Sends a form only if the gateway answers. Otherwise the browser would leave the page for its own page about the network,
// from which an installed app has no way back. The worker must not send forms: Safari sometimes loses the content of a
// form that a worker has passed on.
const TIMEOUT = 10000;

export const isReachable = () =>
  fetch("/app/worker.js", { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout?.(TIMEOUT) }).then(({ ok }) => ok, () => false);

// `message` is a text for people whose form was not sent. It stays in the form, and the other scripts are notified by the event
// "press-unsent". This must be the last script that hears of the press, since others may answer it themselves.
export const sendOnlyWithNetwork = (message) => {
  let isSure = false;
  let isAsking = false;
  let notice = null;

  const showNotice = (form) => {
    // the form of a draft has its own place for this
    if (!form.dispatchEvent(new CustomEvent("press-unsent", { bubbles: true, cancelable: true }))) return;
    notice = document.createElement("p");
    notice.className = "oh-unseen";
    notice.setAttribute("role", "alert");
    notice.textContent = message;
    document.body.append(notice);
  };

  window.addEventListener("click", () => { notice?.remove(); }, true);
  window.addEventListener("submit", async (event) => {
    const { target: form, submitter } = event;
    if (event.defaultPrevented || isSure || form.getAttribute("method") !== "post") return;
    // Safari before 16 cannot submit a form again with its button
    if (!form.requestSubmit && navigator.onLine) return;
    event.preventDefault();
    if (isAsking) return;
    isAsking = true;
    const isThere = navigator.onLine && await isReachable();
    isAsking = false;
    if (!isThere) return void showNotice(form);
    isSure = true;
    try { form.requestSubmit(submitter); } finally { isSure = false; }
  });
};
