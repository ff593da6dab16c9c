// Shows a logo in its places as soon as it is chosen. Without scripts, the button "Preview" does this.
(() => {
  const { form } = document.getElementById("logo");
  const places = document.getElementById("logo-places");
  let latest = 0;

  const preview = async () => {
    const request = ++latest;
    const body = new FormData(form);
    body.set("do", "preview");
    body.delete("picture");
    // what is shown must never be the previous logo
    places.textContent = "";
    const response = await fetch(form.action, { method: "POST", body });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (request !== latest) return;
    const error = page.getElementById("logo-fault");
    error?.removeAttribute("id");
    places.append(...(error ? [error] : (page.getElementById("logo-places")?.children ?? [])));
  };

  form.addEventListener("change", ({ target }) => {
    // without a network there is no preview, and the form works as before
    if (["logo", "remove-logo"].includes(target.name)) preview().catch(() => {});
  });
})();
