// Shows the totals, and whether each invariant holds. The main invariants and all violated ones are always visible.
import { $, ask, clock, count, make, show } from "./dom.js";
import { project, words } from "./system.js";
import { explained } from "./terms.js";

const FIRST = 3;
const MARKS = {
  yes: ["✓", "holds"], no: ["✕", "violated"], open: ["–", "not verified"], partly: ["~", "partly checked"], warned: ["!", "warning"],
};

const section = $("books");
const [title, result, when, summary] = [make("span"), make("small"), make("p", { class: "found soft" }), make("summary")];
const sum = make("p", { class: "sum" });
const [first, others] = [make("ul", { class: "rules" }), make("ul", { class: "rules" })];
const more = make("details", { class: "more" }, summary, others);
const refusal = make("p", { class: "refusal", role: "alert" });
const button = make("button", { type: "button", class: "button", id: "check", click: check }, "Verify now");
section.append(sum, make("div", { class: "heading" }, make("h2", {}, title, " ", result), button), refusal, when, first, more);

async function check() {
  refusal.textContent = "";
  await ask("POST", "/room/books").catch((error) => (refusal.textContent = `Not now: ${error.message}.`));
}

const part = ([number, what, kind]) => make("span", { class: kind }, make("b", {}, count(number)), ...explained(what));

// Returns each total as [number, label, CSS class].
function totals({ counts: { events = 0, parked = 0 }, pending }) {
  return [[events, "events in 10 min"], [pending, "pending", pending > 5 && "moving"], [parked, "parked"]];
}

// Whether all that the invariants claim was checked.
export const isComplete = ({ unasked, partial }) => !unasked.length && !Object.keys(partial).length;

function headline(books, all, open) {
  const { at, broken, checking, refusal: why } = books;
  if (checking) return ["verifying…"];
  if (open) return ["not verified yet"];
  if (why) return ["could not be verified", "bad"];
  const bad = Object.keys(broken).length;
  if (!at) return ["not verified yet"];
  if (bad) return [`${bad} of ${all} violated`, "bad"];
  return isComplete(books) ? [`all hold at ${clock(at)}`, "good"] : ["all hold as far as checked"];
}

function rule([number, { short, long }], { at, broken, unasked, partial, warnings, refusal: why }, open) {
  const known = at && !open && !why && !unasked.includes(Number(number));
  const holds = warnings.includes(Number(number)) ? "warned" : number in partial ? "partly" : "yes";
  const kind = number in broken && !open ? "no" : known ? holds : "open";
  const [mark, said] = MARKS[kind];
  return make("li", { class: kind }, make("i", { role: "img", "aria-label": said, title: said }, mark),
    make("div", {}, make("b", {}, short), make("p", { class: "soft" }, long),
      ...(known && number in partial ? [make("p", { class: "soft" }, `Not checked: ${partial[number].join("; ")}.`)] : []),
      ...(kind === "no" ? broken[number].map((finding) => make("p", { class: "bad" }, finding)) : [])));
}

export function showBooks({ seen, books, run }, offers) {
  const sums = (project.totals ?? totals)(seen.flow);
  const open = books.checking || Boolean(run?.busy);
  const violated = ([number]) => !open && number in books.broken;
  const rank = (each) => (violated(each) ? 0 : each[1].main ? 1 : 2);
  const all = Object.entries(offers?.rules ?? {}).sort((one, other) => rank(one) - rank(other));
  const inView = Math.max(FIRST, all.filter(violated).length);
  show(title, words.invariants, (text) => explained(text));
  show(result, headline(books, all.length, open), ([text, kind]) => make("span", { class: kind }, text));
  sum.classList.toggle("long", sums.some(([number]) => number >= 10_000)); // smaller type leaves room for signs
  show(sum, sums, () => sums.map(part));
  show(first, [all.length, books.at, open], () => all.slice(0, inView).map((each) => rule(each, books, open)));
  show(others, [all.length, books.at, open], () => all.slice(inView).map((each) => rule(each, books, open)));
  show(summary, all.length - inView, (number) => `${number} more invariants`);
  more.hidden = all.length <= inView;
  show(when, books.checking ? words.paused : open ? "" : books.refusal, (text) => text);
  button.disabled = open;
}
