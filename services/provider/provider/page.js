// The provider's page: a switch for each fault, and the last requests. Text is set as text, never as HTML.
const EVERY_MS = 1000;
const SHOWN = 50;
const FAULTS = { // each switch's value and label; PUT /faults accepts other values
  lost_answer_rate: [0.5, "Charges, but loses half of its answers"],
  error_rate: [0.5, "Fails half of the time, before it charges"],
  decline_rate: [0.5, "Declines half of the good cards"],
  latency_ms: [1000, "Takes a second longer"],
  jitter_ms: [2000, "Takes up to two seconds longer"],
  down: [true, "Is down"],
  requests_per_second: [5, "Accepts five requests a second"],
  refund_error_rate: [1, "Responds 500 to refunds"],
  refund_delay_ms: [5000, "Takes five seconds for a refund"],
  refund_failure_rate: [0.5, "Fails half of the first refunds"],
  webhook_delay_ms: [5000, "Delays webhooks by up to five seconds"],
  webhook_duplicate_rate: [0.5, "Sends half of its webhooks twice"],
  webhook_loss_rate: [0.5, "Loses half of its webhooks"],
};

const $ = (id) => document.getElementById(id);
const json = async (url, options) => (await fetch(url, { cache: "no-store", ...options })).json();
const say = (text, kind = "") => Object.assign($("said"), { textContent: text, className: kind });

const boxes = Object.entries(FAULTS).map(([name, [, words]]) => {
  const label = $("faults").appendChild(document.createElement("label"));
  const box = label.appendChild(Object.assign(document.createElement("input"), { type: "checkbox", id: name }));
  label.append(` ${words}`);
  box.onchange = () => change(name, box.checked);
  return box;
});

async function change(name, on) {
  const faults = await json("/faults");
  faults[name] = on ? FAULTS[name][0] : typeof faults[name] === "boolean" ? false : 0;
  await json("/faults", { method: "PUT", headers: { "Content-Type": "application/json" }, body: JSON.stringify(faults) });
  await look();
}

function row(asked) {
  const cells = [asked.at.slice(11, 23), asked.command, asked.amount ?? "", asked.status, asked.outcome, asked.fault ?? "", asked.key];
  const made = document.createElement("tr");
  made.append(...cells.map((text) => Object.assign(document.createElement("td"), { textContent: text })));
  return made;
}

async function look() {
  const faults = await json("/faults");
  for (const box of boxes) box.checked = Boolean(faults[box.id]);
  const { requests } = await json(`/v1/requests?after=-${SHOWN}&limit=${SHOWN}`);
  $("requests").replaceChildren(...requests.reverse().map(row));
  say(requests.length ? "" : "Nobody has asked for anything yet.");
}

for (;;) {
  await look().catch(() => say("The provider is unreachable.", "bad"));
  await new Promise((wake) => setTimeout(wake, EVERY_MS));
}
