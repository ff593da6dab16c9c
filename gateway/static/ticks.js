// Consents, declarations and the originals that a clerk has seen are not part of a draft. This script keeps them ticked in
// this tab until the application is filed, even if people change an answer in between. Without scripts,
// they have to be ticked again.
(() => {
  // a confirmation or a signature is for the answers as they were
  document.addEventListener("input", ({ target }) => {
    if (!target.name || target.name.startsWith("_") || target.name === "seen") return;
    for (const box of document.querySelectorAll("[data-for-answers]")) box.checked = false;
  });

  // a page that answers a form already has the checkboxes that were sent
  const form = document.querySelector("form[data-ticks]");
  if (!form) return;
  const PLACE = `onehall-ticks-${form.dataset.ticks}`;
  // "all documents" is not kept, because a changed answer may ask for one more
  const isKept = ({ name }) => name === "seen" || (name.startsWith("_") && name !== "_every_paper");
  const boxes = [...form.elements].filter((control) => control.type === "checkbox" && isKept(control) && !control.hasAttribute("data-for-answers"));

  const keep = (ticked) => {
    try {
      if (ticked.length) sessionStorage.setItem(PLACE, JSON.stringify(ticked));
      else sessionStorage.removeItem(PLACE);
    } catch { /* private */ }
  };
  const keepAll = () => keep(boxes.filter((box) => box.checked).map((box) => box.id));

  try {
    const ticked = JSON.parse(sessionStorage.getItem(PLACE) ?? "[]");
    boxes.filter((box) => ticked.includes(box.id)).forEach((box) => { box.checked = true; });
  } catch { /* private */ }

  form.addEventListener("change", keepAll);
  window.addEventListener("pageshow", keepAll);
})();
