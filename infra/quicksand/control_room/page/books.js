// Shows the totals, and whether each invariant holds. The main invariants and those with a finding are always visible.
import { $, ask, clock, count, make, refuse, show } from "./dom.js";
import { project, words } from "./system.js";
import { explained } from "./terms.js";

const FIRST = 3;
const MARKS = {
  yes: ["✓", "holds"], no: ["✕", "violated"], open: ["–", "not verified"], partly: ["~", "partly checked"], warned: ["!", "warning"],
};

const section = $("books");
const [title, result, when, summary] = [make("span"), make("small"), make("div", { class: "found soft" }), make("summary")];
const sum = make("p", { class: "sum" });
const [first, others] = [make("ul", { class: "rules" }), make("ul", { class: "rules" })];
const more = make("details", { class: "more" }, summary, others);
const refusal = make("p", { class: "refusal", role: "alert" });
const button = make("button", { type: "button", class: "button", id: "check", click: check }, "Verify now");
section.append(sum, make("div", { class: "heading" }, make("h2", {}, title, " ", result), button), refusal, when, first, more);

async function check() {
  refuse(refusal, "");
  await ask("POST", "/room/books").catch((error) => refuse(refusal, `Not now: ${error.message}.`));
}

const part = ([number, what, kind]) => make("span", { class: kind }, make("b", {}, count(number)), ...explained(what));

// Returns each total as [number, label, CSS class].
function totals({ counts: { events = 0, parked = 0 }, pending }) {
  return [[events, "events in 10 min"], [pending, "pending", pending > 5 && "moving"], [parked, "parked"]];
}

// Sums up a result of `verify` on `all` invariants. Returns the words and their CSS class.
export function judged({ at, broken, warnings, notes, unasked, partial }, all) {
  const [bad, warned] = [Object.keys(broken).length, Object.keys(warnings).length + notes.length];
  const day = new Date(1000 * at).toDateString();
  const when = `at ${clock(at)}${day === new Date().toDateString() ? "" : ` on ${day}`}`;
  if (bad) return [`${bad} of ${all} violated ${when}`, "bad"];
  if (warned) return [`${warned} ${warned > 1 ? "warnings" : "warning"}, none violated ${when}`, "degraded"];
  return [`all ${all} hold${unasked.length || Object.keys(partial).length ? " as far as checked" : ""} ${when}`, "good"];
}

// Returns what a reader must know beside that summary.
export const caveats = ({ warnings, notes }, outdated) => [
  outdated && make("p", { class: "found outdated" }, `Outdated: ${outdated}.`),
  ...[...Object.values(warnings), ...notes].map((text) => make("p", { class: "found degraded" }, text)),
];

function headline(books, all, open) {
  const { at, checking, outdated, refusal: why } = books;
  if (checking) return ["verifying…"];
  if (open) return ["not verified yet"];
  if (why) return ["could not be verified", "bad"];
  if (!at) return ["not verified yet"];
  const [text, kind] = judged(books, all);
  return [text, !(outdated && kind === "good") && kind];
}

function rule([number, { short, long }], { at, broken, unasked, partial, warnings, refusal: why }, open) {
  const known = at && !open && !why && !unasked.includes(Number(number));
  const holds = number in warnings ? "warned" : number in partial ? "partly" : "yes";
  const kind = number in broken && !open ? "no" : known ? holds : "open";
  const [mark, said] = MARKS[kind];
  return make("li", { class: kind }, make("i", { role: "img", "aria-label": said, title: said }, mark),
    make("div", {}, make("b", {}, short),
      make("p", { class: kind === "warned" ? "degraded" : "soft" }, kind === "warned" ? warnings[number] : kind === "no" ? `Expected: ${long}` : long),
      ...(kind === "partly" ? [make("p", { class: "soft" }, `Not checked: ${partial[number].join("; ")}.`)] : []),
      ...(kind === "no" ? broken[number].map((finding) => make("p", { class: "bad" }, finding)) : [])));
}

export function showBooks({ seen, books, run }, offers) {
  const sums = (project.totals ?? totals)(seen.flow);
  const open = books.checking || Boolean(run?.busy);
  const flagged = ([number]) => !open && (number in books.broken || number in books.warnings);
  const rank = (each) => (!flagged(each) ? (each[1].main ? 2 : 3) : each[0] in books.broken ? 0 : 1);
  const all = Object.entries(offers?.rules ?? {}).sort((one, other) => rank(one) - rank(other));
  const inView = Math.max(FIRST, all.filter(flagged).length);
  show(title, words.invariants, (text) => explained(text));
  show(result, headline(books, all.length, open), ([text, kind]) => make("span", { class: kind }, text));
  sum.classList.toggle("long", sums.some(([number]) => number >= 10_000)); // smaller type leaves room for signs
  show(sum, sums, () => sums.map(part));
  show(first, [all.length, books.at, open], () => all.slice(0, inView).map((each) => rule(each, books, open)));
  show(others, [all.length, books.at, open], () => all.slice(inView).map((each) => rule(each, books, open)));
  show(summary, all.length - inView, (number) => `${number} more invariants`);
  more.hidden = all.length <= inView;
  show(when, [books, open], () => (open ? books.checking && words.paused : books.refusal || caveats({ ...books, warnings: {} }, books.at && books.outdated)));
  section.classList.toggle("stale", Boolean(books.outdated));
  button.ariaDisabled = open; // `disabled` would drop the focus
}
