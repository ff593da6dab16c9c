// Shows the answer of the person who was asked as soon as it arrives, since both people often sit side by side. Without
// scripts, there is a link.
"use strict";

(() => {
  const place = document.getElementById("asked");
  const SOON = 4000;
  const LATER = 30000;
  const TIMES = 100;
  let times = 0;

  const look = async () => {
    if (!document.hidden) {
      times += 1;
      const response = await fetch(place.dataset.now, { signal: AbortSignal.timeout?.(LATER) });
      if (response.status >= 500) throw new Error("a service is briefly down");
      if (!response.ok) return;
      const now = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("[data-status]");
      if (!now) return;
      if (now.dataset.status !== "waiting") {
        place.textContent = "";
        place.append(document.adoptNode(now));
        return;
      }
    }
    if (times < TIMES) wait();
  };

  // try again if the connection fails
  const wait = () => setTimeout(() => look().catch(wait), times < TIMES / 2 ? SOON : LATER);
  wait();
})();
