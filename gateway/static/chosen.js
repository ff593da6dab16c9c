// Lets people choose the files of a form one after the other, since a phone's camera takes one photo at a time. Each
// choice is added to the previous ones, which are listed and can be removed. Without scripts, all files are chosen at
// once.
(() => {
  const element = (name, className, text = "") => {
    const made = document.createElement(name);
    made.className = className;
    made.textContent = text;
    return made;
  };

  // one picture after the other (photos.js)
  let last = Promise.resolve();
  const thumbnail = (file) => {
    const picture = element("img", "oh-chosen__picture");
    picture.alt = "";
    last = last.then(async () => {
      const small = await window.photos?.thumbnail?.(file);
      if (small) picture.src = small;
      // this browser cannot show the format. The file's name remains
      else picture.remove();
    });
    return picture;
  };

  const enhance = (field) => {
    // each choice keeps a file input of its own, so that it can be removed together with its files
    const { form, dataset: words } = field;
    const list = element("ul", "govuk-list oh-chosen");
    const errorMessage = element("p", "govuk-error-message");
    errorMessage.setAttribute("role", "status");
    // our own words stand for the browser's control
    const control = field.closest(".oh-choose");
    control.before(list, errorMessage);
    control.classList.add("oh-hand-in--live");

    const count = () => {
      const before = form.querySelectorAll('[name="picture"]:checked').length;
      const chosen = [...list.querySelectorAll("input")].flatMap(({ files }) => [...files]);
      const bytes = chosen.reduce((sum, { size }) => sum + size, 0);
      const isTooMany = words.most && before + chosen.length > Number(words.most);
      const isTooMuch = words.mostBytes && bytes > Number(words.mostBytes);
      errorMessage.textContent = (isTooMany && words.tooMany) || (isTooMuch && words.tooMuch) || "";
    };

    const add = (input) => {
      const row = element("li", "oh-chosen__row");
      for (const file of input.files) {
        const shown = element("span", "oh-chosen__file");
        if (file.type.startsWith("image/")) shown.append(thumbnail(file));
        shown.append(element("span", "", file.name));
        row.append(shown);
      }
      const remove = element("button", "oh-link-button", words.remove);
      remove.type = "button";
      remove.setAttribute("aria-label", `${words.remove}: ${[...input.files].map(({ name }) => name).join(", ")}`);
      remove.addEventListener("click", () => { row.remove(); count(); document.getElementById(input.dataset.of).focus(); });
      row.append(remove);
      list.append(row);
      // replace it by an empty field for the next choice
      const next = input.cloneNode();
      next.value = "";
      const isFocused = document.activeElement === input;
      input.replaceWith(next);
      if (isFocused) next.focus();
      input.dataset.of = input.id;
      input.removeAttribute("id");
      input.hidden = true;
      row.append(input);
      listen(next);
      count();
    };

    // a field for one file keeps it, and the next choice replaces it
    const showName = () => {
      list.textContent = "";
      for (const file of field.files) list.append(element("li", "oh-chosen__row", file.name));
    };

    const listen = (input) => input.addEventListener("change", () => {
      if (!input.multiple) showName();
      else if (input.files.length) add(input);
    });
    listen(field);
    form.addEventListener("change", count);
  };

  document.querySelectorAll("input[type=file][data-remove]").forEach(enhance);
})();
