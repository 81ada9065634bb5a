// The books: what became of all orders, and whether every rule holds.
import { $, ask, clock, count, make, show } from "./dom.js";

const section = $("books");
const title = make("h2");
const sum = make("p", { class: "sum" });
const rules = make("ul", { class: "rules" });
const meaning = make("p", { class: "found soft" });
const when = make("span");
const found = make("div", { class: "found" });
const check = () => ask("POST", "/room/books").catch((error) => (meaning.textContent = `Not now: ${error.message}.`));
const button = make("button", { type: "button", class: "again", id: "check", click: check }, "Check now");
section.append(title, sum, rules, found, make("p", { class: "found soft" }, when, button), meaning);

const part = (sign, number, words, kind = "") => make("span", { class: `${sign} ${kind}` }, make("b", {}, count(number)), words);

function headline({ at, broken, checking, refusal }, all, open) {
  if (checking) return "are being checked";
  if (open) return "open until the drill ends";
  if (refusal) return "could not be checked";
  const bad = Object.keys(broken).length;
  return !at ? "not checked yet" : bad ? `${bad} of ${all} rules broken` : "no rule is broken";
}

function rule([number, { short, long, main }], { at, broken, unasked, refusal }, open) {
  const known = at && !open && !refusal && !unasked.includes(Number(number));
  const [kind, word] = number in broken && !open ? ["no", "does not hold"] : known ? ["yes", "holds"] : ["open", "not known"];
  const explain = () => (meaning.textContent = long);
  return make("li", { class: `${kind}${main ? " main" : ""}` },
    make("button", { type: "button", title: long, click: explain, focus: explain, blur: () => (meaning.textContent = ""), "aria-label": `${short}: ${word}` }, short));
}

export function showBooks({ seen, books, run }, offers) {
  const { confirmed = 0, cancelled = 0, pending = 0 } = seen.flow.counts; // of one moment, so that they add up
  const many = pending > 5 ? "moving" : "";
  const all = Object.entries(offers?.rules ?? {});
  const open = books.checking || Boolean(run?.busy);
  show(title, headline(books, all.length, open), (words) => ["The books ", make("small", {}, words)]);
  sum.classList.toggle("long", confirmed + cancelled + pending >= 10_000); // smaller type leaves room for the signs
  show(sum, [confirmed, cancelled, pending], () => [part("", confirmed + cancelled + pending, "accepted"),
    part("is", confirmed, "confirmed"), part("plus", cancelled, "cancelled"), part("plus", pending, "on the way", many)]);
  show(rules, [all.length, books.at, open], () => all.map((each) => rule(each, books, open)));
  show(found, [books.at, open], () => !open && [
    ...Object.values(books.broken).flat().map((words) => make("p", { class: "bad" }, words)),
    books.refusal && make("p", {}, books.refusal),
  ]);
  const checked = books.at > 0 && !books.refusal ? `Checked at ${clock(books.at)} in ${books.seconds.toFixed(1)} s. ` : "";
  show(when, books.checking ? "Nobody orders meanwhile. " : checked, (words) => words);
  button.disabled = open;
}
