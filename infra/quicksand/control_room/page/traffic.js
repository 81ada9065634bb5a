// The controls that start sagas: one, or a steady rate. All open pages show the same setting.
import { $, ask, make, refuse, show } from "./dom.js";
import { capital, project, system, words } from "./system.js";

const OPTIONS = Object.entries(project.options ?? {});
const rates = [...document.querySelectorAll("[data-rate]")];
const fields = $("traffic").elements;
let perSecond = 0;
let theirs = {}; // the options of the current traffic

async function wish(method, path, more = {}) {
  try {
    await ask(method, path, { ...Object.fromEntries(new FormData($("traffic"))), ...more });
    refuse($("refusal"), "");
  } catch (error) {
    refuse($("refusal"), `Rejected: ${error.message}.`);
    theirs = {}; // so that the next state resets the form
  }
}

$("one").onclick = () => wish("POST", "/room/subjects");
for (const button of rates) {
  button.onclick = () => wish("PUT", "/room/visitors", { per_second: Number(button.dataset.rate) });
}
for (const [name, { legend, values, labels }] of OPTIONS) {
  const change = () => perSecond && wish("PUT", "/room/visitors", { per_second: perSecond });
  const choices = values.map((value, place) => make("label", {}, make("input", { type: "radio", name, value, checked: place === 0, change }), labels?.[value] ?? value));
  $("refusal").before(make("fieldset", { class: "option" }, make("legend", {}, legend), make("div", { class: "choice" }, ...choices)));
}

export function showTraffic({ visitors }) {
  perSecond = visitors.per_second;
  show($("traffic-title"), words.start, (text) => text);
  show($("one"), words.one, (text) => text);
  show($("rate-title"), system.subjects, (text) => `${capital(text)} per second`);
  for (const button of rates) button.setAttribute("aria-pressed", Number(button.dataset.rate) === perSecond);
  for (const [name] of OPTIONS) if (perSecond && visitors[name] !== theirs[name]) fields[name].value = visitors[name];
  theirs = perSecond ? visitors : {};
}
