// Asks the browser to accept notifications, or to stop. Without scripts, or in a browser without push, the form for
// starting stays hidden, and the form for stopping works without this script.
(() => {
  const on = document.querySelector("form[data-push]");
  const off = document.querySelector("form[data-push-off]");
  const worker = "/static/push-worker.js";
  // The web and the app register the same worker, so a browser gets each notification once. The last registration
  // decides where it opens.
  const registered = location.pathname.startsWith("/app/") ? `${worker}?at=/app` : worker;
  if (!navigator.serviceWorker || !window.PushManager || !window.Notification) return;

  // the browser asks a service of its maker, which some networks cannot reach
  const TIMEOUT = 30000;
  const within = (asked) =>
    Promise.race([asked, new Promise((_, fail) => { setTimeout(fail, TIMEOUT, new Error("no answer")); })]);

  const sayDenied = () => {
    on.hidden = true;
    document.querySelector("[data-push-denied]").hidden = false;
  };

  // the worker controls no page, so `navigator.serviceWorker.ready` would never resolve
  const becomeActive = (registration) =>
    new Promise((resolve, reject) => {
      if (registration.active) return resolve();
      const coming = registration.installing || registration.waiting;
      coming.addEventListener("statechange", () => {
        if (coming.state === "activated") resolve();
        if (coming.state === "redundant") reject(new Error("the worker was not installed"));
      });
    });

  const subscribe = async (applicationServerKey) => {
    const registration = await navigator.serviceWorker.register(registered);
    await becomeActive(registration);
    // a subscription with an older key is useless, and would prevent the new one
    await (await registration.pushManager.getSubscription())?.unsubscribe();
    return registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  };

  if (on && Notification.permission === "denied") sayDenied();
  else if (on) {
    on.hidden = false;
    on.addEventListener("submit", async (event) => {
      event.preventDefault();
      const failed = on.querySelector("[data-failed]");
      failed.hidden = true;
      try {
        const permission = await Notification.requestPermission();
        if (permission === "denied") return sayDenied();
        if (permission !== "granted") return;
        on.elements.subscription.value = JSON.stringify(await within(subscribe(on.dataset.push)));
        on.submit();
      } catch {
        failed.hidden = false;
      }
    });
  }

  const unsubscribe = async () => {
    const registration = await navigator.serviceWorker.getRegistration(worker);
    await (await registration?.pushManager.getSubscription())?.unsubscribe();
  };

  off?.addEventListener("submit", async (event) => {
    event.preventDefault();
    try {
      await within(unsubscribe());
    } finally {
      off.submit();
    }
  });
})();
