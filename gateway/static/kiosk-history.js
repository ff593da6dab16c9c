// A page that the browser restores from its back-forward cache shows who was signed in when it was loaded, so the kiosk
// could look free although it has a session.
"use strict";

addEventListener("pageshow", (event) => {
  if (event.persisted) location.reload();
});
