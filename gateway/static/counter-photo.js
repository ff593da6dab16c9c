// The counter's form sends its photo only when it is submitted. If the clerk leaves it in another way, for example by
// calling the next number, this script first saves the chosen photo in the draft, as drafts.js saves the answers.
"use strict";

(() => {
  const TIMEOUT = 15000;
  const place = document.getElementById("photo");
  const field = place.querySelector("input[type=file]");
  const failure = document.getElementById("photo-not-saved");
  let isSaving = false;

  const save = async () => {
    const body = new FormData(field.form);
    // the guard against double clicks is for the press that leaves the page
    body.delete("_seen_at");
    try {
      const response = await fetch(place.dataset.uploadTo, { method: "POST", body, signal: AbortSignal.timeout?.(TIMEOUT) });
      return new URL(response.url).searchParams.has("attached");
    } catch {
      return false;
    }
  };

  const saveBefore = async (event, leave) => {
    if (field.files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    if (isSaving) return;
    isSaving = true;
    const isSaved = await save();
    isSaving = false;
    // also after a failure, so that the clerk's next press leaves the page
    field.value = "";
    failure.hidden = isSaved;
    if (isSaved) leave();
    else failure.focus();
  };

  document.addEventListener("submit", (event) => {
    const { target, submitter } = event;
    if (target !== field.form) void saveBefore(event, () => { target.requestSubmit(submitter); });
  }, true);

  document.addEventListener("click", (event) => {
    const link = event.target.closest("a[href]:not([download], [target], [href^='#'])");
    if (link && !(event.ctrlKey || event.metaKey || event.shiftKey)) void saveBefore(event, () => { link.click(); });
  }, true);

  field.addEventListener("change", () => { failure.hidden = true; });
})();
