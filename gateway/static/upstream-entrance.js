// In the app of the province, its own script knows who is signed in there, and gives a ticket for them. If it does not
// answer, the sign-in page offers all other ways.
(() => {
  const { back, otherWay } = document.getElementById("entrance").dataset;
  const go = (url) => { window.location.replace(url); };
  const giveUp = () => { go(otherWay); };
  const late = setTimeout(giveUp, 7000);
  const use = (outcome) => {
    clearTimeout(late);
    go(outcome && outcome.result && outcome.ticketId ? back + encodeURIComponent(outcome.ticketId) : otherWay);
  };
  const bridge = window.ZWJSBridge;
  if (bridge && bridge.ssoTicket) bridge.ssoTicket({}).then(use, giveUp);
  else giveUp();
})();
