// A typed number counts before the list of the same question, so it is cleared once the list has the answer.
const typed = document.getElementById("unlisted-number");
const list = document.getElementById(typed.name);

list.addEventListener("input", () => { typed.value = ""; });
typed.addEventListener("input", () => { list.value = ""; });
// a draft writes its saved answer into both controls
typed.form.addEventListener("change", () => {
  if (typed.value === list.value) typed.value = "";
});
