// Puts an answer into a form, in the format in which it was read from there.
export const show = (form, name, values) => {
  for (const control of form.elements) {
    if (control.name !== name) continue;
    if (control.type === "radio" || control.type === "checkbox") control.checked = values.includes(control.value);
    else control.value = values.find((value) => value !== "") ?? "";
  }
  // other questions may depend on it
  form.dispatchEvent(new Event("change"));
};
