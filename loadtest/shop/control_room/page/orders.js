// The control room's list of orders. Each order is drawn like a transit line, with a stop for each event.
import { make, show } from "/room/page/dom.js";

const NOW_SECONDS = 1; // a shorter wait is shown as "now"
const WORDS = { "payment.declined": "declined", "payment.voided": "void", "payment.refunded": "refund" };

const find = (events, ...types) => events.find(([type]) => types.includes(type));

function stop(event, words, { bad = false, back = false, on = false, tries = 0 } = {}) {
  const kind = ["at", bad && "no", back && "back", on && "go", tries && "again"].filter(Boolean).join(" ");
  return { kind, words: words ?? (tries ? `${tries} tries` : event[2].toFixed(event[2] < 10 ? 2 : 0)) };
}

// Returns each column's CSS classes and label, or a falsy value for a step that the order has not reached.
function stops({ events, tries }, age) {
  const [charged, declined] = [find(events, "payment.captured"), find(events, "payment.declined")];
  const [confirmed, cancelled] = [find(events, "order.confirmed"), find(events, "order.cancelled")];
  const [sent, undone] = [find(events, "notification.sent"), find(events, "payment.refunded", "payment.voided")];
  const waits = (tried) => ({ kind: "at wait", words: tried ? `try ${tried}` : age < NOW_SECONDS ? "now" : `${age.toFixed(0)} s…` });
  const customer = find(events, "payment.action_required") && { kind: "at wait", words: "3-D Secure" };
  const ended = confirmed ?? cancelled;
  const all = [
    { kind: charged || declined || ended ? "at go" : "at", words: "" },
    charged ? stop(charged, null, { on: ended, tries: tries.charge }) : declined ? stop(declined, WORDS[declined[0]], { bad: true, on: ended }) : ended ? { kind: "go", words: "" } : customer ?? waits(tries.charge),
    cancelled ? stop(cancelled, "cancelled", { bad: true, on: sent }) : confirmed ? stop(confirmed, null, { on: sent }) : (charged || declined) && waits(),
    sent ? stop(sent, null, { on: undone, tries: tries.mail }) : ended && waits(tries.mail),
    undone && stop(undone, WORDS[undone[0]], { back: true }),
  ];
  return all.map((one, place) => (one && all[place + 1]?.kind === "at wait" ? { ...one, kind: `${one.kind} go to-wait` } : one));
}

export const list = {
  what: "Tickets",
  columns: [["placed", "Placed"], ["charged", "Charged"], ["confirmed", "Confirmed"], ["mailed", "Emailed"], ["undone", "Reversed"]],
  fill(cells, order, age) {
    stops(order, age).forEach((found, place) => {
      cells[place].className = found?.kind ?? "";
      show(cells[place], found?.words, (words) => words && make("i", {}, words));
    });
  },
};
