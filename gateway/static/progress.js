// Links in emails and QR codes have their secret after a #. Browsers never send that part of a URL. This script
// posts it, and shows the response in place of the form. The URL keeps the secret, so that the page can be reloaded.
(() => {
  const secret = window.location.hash.slice(1);
  if (!/^[\w-]{10,200}$/.test(secret)) return;
  const form = document.getElementById("by-code");
  const main = document.querySelector("main");
  // hide the form, since people need not fill in what is already being sent
  main.hidden = true;
  const TIMEOUT = 20000;
  const body = new URLSearchParams({ [secret.length > 20 ? "link" : "code"]: secret });
  fetch(form.action, { method: "POST", body, headers: { Accept: "text/html" }, signal: AbortSignal.timeout?.(TIMEOUT) })
    .then((response) => response.text())
    .then((html) => {
      const shown = new DOMParser().parseFromString(html, "text/html");
      document.title = shown.title;
      document.body.replaceWith(shown.body);
    })
    .catch(() => { main.hidden = false; });
})();
