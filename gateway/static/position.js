// "Use my location": the browser asks for permission, and the form then contains the position. Pressing the button
// again removes it. Without scripts, there is no button, and people type the address.
(() => {
  const button = document.getElementById("use-position");
  if (!button || !navigator.geolocation) return;
  const { form, dataset: words } = button;
  const statusLine = document.getElementById("position-said");
  const label = button.querySelector("span");
  const use = label.textContent;

  const keep = (latitude, longitude) => {
    form.elements.latitude.value = latitude;
    form.elements.longitude.value = longitude;
    label.textContent = latitude ? words.takeBack : use;
    statusLine.textContent = latitude ? words.known : "";
  };
  const showUnknown = () => { statusLine.textContent = words.unknown; };
  // some browsers never answer if people ignore their question, so the button can be pressed again
  const find = () => {
    statusLine.textContent = words.asking;
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => keep(coords.latitude.toFixed(5), coords.longitude.toFixed(5)),
      showUnknown,
      { enableHighAccuracy: true, timeout: 15000, maximumAge: 60000 },
    );
  };

  button.hidden = false;
  keep(form.elements.latitude.value, form.elements.longitude.value);
  button.addEventListener("click", () => (form.elements.latitude.value ? keep("", "") : find()));
})();
