// Adds what older browsers lack, for the scripts of all pages, and avoids a bug in Safari.
(() => {
  // Safari before 16 and Chromium before 103 lack a signal that ends a request after some time. On a bad network, a
  // request may otherwise wait for many minutes, and everything that waits for it as well.
  AbortSignal.timeout = AbortSignal.timeout ?? ((milliseconds) => {
    const stop = new AbortController();
    setTimeout(() => stop.abort(), milliseconds);
    return stop.signal;
  });

  // Safari before 15.4 and Chromium before 81 do not say which button has submitted a form. Safari does not give it the
  // focus either. It was clicked right before, also if somebody has pressed Enter.
  let clicked = null;
  window.addEventListener("click", ({ target }) => {
    clicked = target.closest("button, input");
    setTimeout(() => { clicked = null; });
  }, true);
  window.addEventListener("submit", (event) => {
    if (event.submitter === undefined && clicked) Object.defineProperty(event, "submitter", { value: clicked });
  }, true);

  // Safari sometimes sends a form for files without any content. If no file was chosen, send it like other forms. Then
  // restore the form, since people may come back to it.
  const WITH_FILES = "multipart/form-data";
  // A preview carries its file in a hidden field. The gateway reads a megabyte of other forms, after percent-encoding.
  const MAX_VALUE_LENGTH = 300000;
  const carriesFile = (control) => (control.type === "file" ? control.files.length > 0 : control.value?.length > MAX_VALUE_LENGTH);
  window.addEventListener("submit", ({ target: form, submitter, defaultPrevented }) => {
    const [element, name] = submitter?.hasAttribute("formenctype") ? [submitter, "formenctype"] : [form, "enctype"];
    const hasFile = [...form.elements].some(carriesFile);
    if (defaultPrevented || hasFile || element.getAttribute(name) !== WITH_FILES) return;
    element.setAttribute(name, "application/x-www-form-urlencoded");
    setTimeout(() => element.setAttribute(name, WITH_FILES));
  });
})();
