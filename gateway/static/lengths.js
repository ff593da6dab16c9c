// While somebody types or pastes a text, says by how many characters it is too long. Nothing is cut off. The gateway
// counts in the same way when the text is sent.
(() => {
  const { said: message } = document.currentScript.dataset;

  const show = (control) => {
    const next = control.nextElementSibling;
    const there = next?.classList.contains("oh-too-long") ? next : null;
    // count whole characters, and not surrogates
    const over = [...control.value.trim()].length - Number(control.dataset.maxlength);
    if (over <= 0) { if (there) there.textContent = ""; return; }
    const note = there ?? document.createElement("p");
    note.className = "govuk-error-message oh-too-long";
    note.setAttribute("role", "status");
    note.textContent = message.replace("{count}", over);
    if (!there) control.after(note);
  };
  const showAll = () => document.querySelectorAll("[data-maxlength]").forEach(show);

  document.addEventListener("input", ({ target }) => { if (target.dataset.maxlength) show(target); });
  // other scripts may have filled in texts
  document.addEventListener("change", showAll);
  window.addEventListener("pageshow", showAll);
})();
