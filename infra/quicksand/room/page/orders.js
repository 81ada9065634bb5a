// Each order is a line with a stop for each event.
import { $, clock, make, show } from "./dom.js";
import { tell } from "./story.js";

const NOW_SECONDS = 1; // what has happened within this time happens now
const WORDS = { "payment.declined": "declined", "payment.voided": "void", "payment.refunded": "refund" };
const STOPS = 5;
const pointer = matchMedia("(hover: hover)");
const body = $("orders").tBodies[0];

const find = (events, ...types) => events.find(([type]) => types.includes(type));

function stop(event, words, { bad = false, back = false, on = false, tries = 0 } = {}) {
  const kind = ["at", bad && "no", back && "back", on && "go", tries && "again"].filter(Boolean).join(" ");
  return { kind, words: words ?? (tries ? `${tries} tries` : event[2].toFixed(event[2] < 10 ? 2 : 0)) };
}

// What stands in each column; nothing, where nothing has happened yet.
function stops({ events, tries }, age) {
  const [charged, declined] = [find(events, "payment.captured"), find(events, "payment.declined")];
  const [confirmed, cancelled] = [find(events, "order.confirmed"), find(events, "order.cancelled")];
  const [sent, undone] = [find(events, "notification.sent"), find(events, "payment.refunded", "payment.voided")];
  const waits = (tried) => ({ kind: "at wait", words: tried ? `try ${tried}` : age < NOW_SECONDS ? "now" : `waits ${age.toFixed(0)} s` });
  const ended = confirmed ?? cancelled;
  const all = [
    { kind: charged || declined || ended ? "at go" : "at", words: "" },
    charged ? stop(charged, null, { on: ended, tries: tries.charge }) : declined ? stop(declined, WORDS[declined[0]], { bad: true, on: ended }) : !ended && waits(tries.charge),
    cancelled ? stop(cancelled, "cancelled", { bad: true, on: sent }) : confirmed ? stop(confirmed, null, { on: sent }) : (charged || declined) && waits(),
    sent ? stop(sent, null, { on: undone, tries: tries.mail }) : ended && waits(tries.mail),
    undone && stop(undone, WORDS[undone[0]], { back: true }),
  ];
  return all.map((one, place) => (one && all[place + 1]?.kind === "at wait" ? { ...one, kind: `${one.kind} go to-wait` } : one));
}

function row({ id, at, what }) {
  const open = make("button", { type: "button", "aria-label": `Order ${id.slice(-4)}: its story` }, id.slice(-4));
  return make("tr", { "data-id": id, click: () => tell(id) }, make("td", {}, clock(at)), make("td", {}, open),
    make("td", { title: what }, what), ...Array.from({ length: STOPS }, () => make("td")));
}

function update(line, order, now) {
  line.classList.toggle("chosen", order.chosen);
  stops(order, now - order.at).forEach((found, place) => {
    const cell = line.cells[line.cells.length - STOPS + place];
    cell.className = found?.kind ?? "";
    show(cell, found?.words, (words) => words && make("i", {}, words));
  });
}

// A row stays the same element while it is shown, and none moves while somebody points at the list.
export function showOrders({ seen: { flow: { orders } }, now }) {
  const lines = new Map([...body.rows].map((line) => [line.dataset.id, line]));
  const changed = orders.length !== lines.size || orders.some(({ id }) => !lines.has(id));
  const held = changed && !lines.has(undefined) && (body.matches(":has(:focus-visible)") || (pointer.matches && body.matches(":hover")));
  show($("orders-note"), held ? "held while you point at them" : "seconds after placing; click one for its story", (words) => words);
  if (orders.length === 0) {
    if (!lines.has(undefined)) body.replaceChildren(make("tr", {}, make("td", { colspan: 8, class: "soft" }, "Nobody has ordered yet.")));
    return;
  }
  if (changed && !held) body.replaceChildren(...orders.map((order) => lines.get(order.id) ?? row(order)));
  for (const line of body.rows) {
    const order = orders.find(({ id }) => id === line.dataset.id);
    if (order) update(line, order, now);
  }
}
