// Follows the link that asks `rating` about a case, and shows the page to which it leads. If that fails, the link stays.
void (async () => {
  const TIMEOUT = 15000;
  const link = document.getElementById("ask-rating");
  if (!link) return;
  try {
    const response = await fetch(link.href, { headers: { Accept: "text/html" }, signal: AbortSignal.timeout?.(TIMEOUT) });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!page.getElementById("trace")) return;
    // the verdict's element stays, so that screen readers announce the new text
    for (const id of ["trace-verdict", "trace"]) {
      const part = document.getElementById(id);
      part.textContent = "";
      part.append(...page.getElementById(id).childNodes);
    }
  } catch { /* the page still says that `rating` was not asked */ }
})();
