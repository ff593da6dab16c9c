// Shows a part of the form for a new subscription only while the choice that it belongs to is made. The fields of a
// hidden part are not sent.
for (const part of document.querySelectorAll("[data-shown-by]")) {
  const form = part.closest("form");
  const update = () => {
    part.hidden = form.elements[part.dataset.shownBy].value !== part.dataset.shownFor;
    for (const input of part.querySelectorAll("input")) input.disabled = part.hidden;
    if (!part.hidden && part.children.length === 1 && part.querySelector("details")) {
      part.querySelector("details").open = true;
    }
  };
  form.addEventListener("change", update);
  addEventListener("pageshow", update);
  update();
}
