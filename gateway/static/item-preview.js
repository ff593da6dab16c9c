// Reloads the preview of a service item after each save, at the tab and the scroll position that it has.
(() => {
  const frame = document.getElementById("preview");
  const alone = document.getElementById("preview-alone");
  let scrolled = 0;

  frame.addEventListener("load", () => {
    // an error page refuses to be framed, and then has no document that we may read
    if (!frame.contentDocument?.URL.includes("/preview/")) return;
    alone.href = frame.contentDocument.URL.split("#")[0];
    if (scrolled) frame.contentWindow.scrollTo(0, scrolled);
    scrolled = 0;
  });

  document.addEventListener("item-saved", () => {
    scrolled = scrolled || frame.contentDocument?.scrollingElement?.scrollTop;
    // `reload` would post the tried answers again, and `src` would add to the browser's history
    frame.contentWindow.location.replace(alone.href);
  });
})();
