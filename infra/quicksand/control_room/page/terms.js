// Explains technical terms in one tooltip, on hover and on focus. Escape closes it.
import { $, draw, make } from "./dom.js";

const EVERYWHERE = {
  vhost: "A RabbitMQ namespace with its own queues and permissions. Each service publishes in its own.",
  partition: "One of a subscriber's queues. All events of a saga use the same one, so they keep their sequence while other sagas run in parallel.",
  primary: "The Postgres node that takes all writes.",
  standby: "A Postgres node that replicates the primary and serves reads. The synchronous one is promoted if the primary fails.",
  WAL: "The write-ahead log: every change, which the primary streams to the standby.",
  parked: "Dead-lettered: an event or an effect that has failed for good, and waits in a table for an operator.",
  Invariants: "Guarantees that must hold under any failure. They are verified against the databases, the external systems and the responses that clients got.",
  Drill: "A chaos experiment: one fault is injected under load, observed, and repaired.",
};
const TERMS = {
  ...EVERYWHERE, // the others are in the waterfall's legend only
  commit: "The transaction that writes a state change together with its event.",
  outbox: "The event is committed, and waits in the service's outbox table until it is published.",
  queue: "From the publication until the subscriber's transaction begins.",
  handler: "The start of the subscriber's transaction, which also records the event in its inbox to drop duplicates. Its duration counts towards the next bar.",
  call: "A call to an external system. In a service's lane it includes all retries and their backoff.",
  compensation: "A step that undoes an earlier one, because the saga cannot complete.",
};
const TERM = new RegExp(`\\b(${Object.keys(EVERYWHERE).join("|")})(s?)\\b`, "g");
const MARGIN = 8;
const tip = $("tip");

const attributes = (name) => ({ class: "term", tabindex: 0, "data-term": name });
export const term = (name, text = name) => make("span", attributes(name), text);

// Returns the text as nodes in which each term has a tooltip. `svg` is for the map.
export function explained(text, svg = false) {
  const nodes = [];
  let from = 0;
  for (const { 0: word, 1: name, index } of text.matchAll(TERM)) {
    nodes.push(text.slice(from, index), svg ? draw("tspan", attributes(name), word) : term(name, word));
    from = index + word.length;
  }
  return [...nodes, text.slice(from)];
}

let shown = null;

function hide() {
  shown?.removeAttribute("aria-describedby");
  [shown, tip.hidden] = [null, true];
}

function explain({ target }) {
  if (target === tip) return; // the pointer may move onto it
  hide();
  shown = target.closest?.("[data-term]");
  if (!shown) return;
  (shown.closest("dialog") ?? document.querySelector("main")).append(tip); // a modal dialog covers everything outside it
  shown.setAttribute("aria-describedby", tip.id);
  Object.assign(tip, { textContent: TERMS[shown.dataset.term], hidden: false });
  const [word, own, zoom] = [shown.getBoundingClientRect(), tip.getBoundingClientRect(), tip.currentCSSZoom ?? 1];
  const left = Math.min(word.left + (word.width - own.width) / 2, document.documentElement.clientWidth - own.width - MARGIN);
  tip.style.left = `${Math.max(MARGIN, left) / zoom}px`;
  tip.style.top = `${(word.bottom + own.height + MARGIN < innerHeight ? word.bottom + 2 : word.top - own.height - 2) / zoom}px`;
}

for (const type of ["pointerover", "focusin"]) document.addEventListener(type, explain);
document.addEventListener("focusout", hide);
document.addEventListener("scroll", () => (shown === document.activeElement ? explain({ target: shown }) : hide()), true);
document.addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || !shown?.isConnected) return;
  event.preventDefault(); // a dialog stays open
  hide();
});
