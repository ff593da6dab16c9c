// Has the unread blanks read, a few with each request, and shows the list as it changes. If a request fails or reads
// none, the form's button comes back.
void (async () => {
  const TIMEOUT = 60000;
  const showProgress = (form, isReading) => {
    form.querySelector("[role=status]").hidden = !isReading;
    form.querySelector("button").style.display = isReading ? "none" : "";
  };
  let unread = Infinity;
  for (let form = document.forms.read; form && Number(form.dataset.unread) < unread; form = document.forms.read) {
    unread = Number(form.dataset.unread);
    showProgress(form, true);
    const body = new URLSearchParams(new FormData(form));
    body.delete("_seen_at");
    try {
      const headers = { Accept: "text/html", "X-Requested-With": "fetch" };
      const response = await fetch(form.action, { method: "POST", body, headers, signal: AbortSignal.timeout?.(TIMEOUT) });
      const fresh = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("files");
      const focused = document.activeElement.closest("#files a")?.href;
      document.getElementById("files").replaceWith(document.adoptNode(fresh));
      [...fresh.querySelectorAll("a")].find((link) => link.href === focused)?.focus({ preventScroll: true });
    } catch {
      showProgress(form, false);
    }
  }
})();
