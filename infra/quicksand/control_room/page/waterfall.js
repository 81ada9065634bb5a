// A saga's waterfall chart: a lane for each service, and a row for each step (waterfall.py).
import { make, ticks } from "./dom.js";
import { called, system } from "./system.js";
import { term } from "./terms.js";

const KINDS = ["commit", "outbox", "queue", "handler", "call"];

const duration = (seconds) => (seconds < 0.0005 ? "<1 ms" : seconds < 1 ? `${Math.round(1000 * seconds)} ms` : `${seconds.toFixed(seconds < 10 ? 2 : 1)} s`);

function placed(element, properties) {
  for (const [name, share] of Object.entries(properties)) element.style.setProperty(name, `${100 * share}%`);
  return element;
}

// Returns the lanes in the order of their first steps, but with each simulator after its caller.
function lanes(steps) {
  const all = new Set(steps.map(({ lane }) => lane));
  return [...new Set([...all].flatMap((name) => [name, ...(system.services[name]?.simulators ?? [])]))].filter((name) => all.has(name));
}

export function waterfall(steps, now) {
  const bars = steps.flatMap((step) => step.bars);
  const began = Math.min(...bars.map(({ start }) => start));
  const total = Math.max(0.001, ...bars.map(({ end }) => (end ?? now) - began));
  const marks = ticks(total, 4).filter((mark) => mark <= total);
  const lasted = ({ start, end }) => (end ?? now) - start;
  // Only the start of a transaction is stored, so its bar is a mark, and has no duration to show.
  const isMark = ({ kind, start, end }) => start === end && ["commit", "handler"].includes(kind);
  const said = (bar) => (isMark(bar) ? `${bar.kind} begins` : `${bar.kind} ${duration(lasted(bar))}${bar.end === null ? " so far" : ""}`);

  function row({ name, note, failed, compensates, bars: own }) {
    const whole = { start: own[0].start, end: own.at(-1).end };
    const track = make("div", { class: "span", role: "img", "aria-label": `From ${duration(whole.start - began)}: ${own.map(said).join(", ")}` },
      ...own.map((bar) => placed(make("i", { class: `bar ${bar.kind}${failed && bar === own.at(-1) ? " failed" : ""}${bar.end === null ? " open" : ""}`, title: said(bar) }),
        { left: (bar.start - began) / total, width: lasted(bar) / total })));
    return make("tr", { class: compensates && "compensates" },
      make("th", { scope: "row" }, compensates && make("span", { class: "undo", role: "img", "aria-label": "compensation" }, "↩ "),
        name, note && make("small", { class: failed && "bad" }, ` ${note}`)),
      make("td", {}, track), make("td", { class: whole.end === null && "pending" }, own.every(isMark) ? "" : `${duration(lasted(whole))}${whole.end === null ? "…" : ""}`));
  }

  const lane = (name) => make("tbody", { "data-lane": name },
    make("tr", {}, make("th", { class: "lane", scope: "rowgroup" }, called(name)), make("td", {}, make("div", { class: "span" })), make("td")),
    ...steps.filter((step) => step.lane === name).map(row));
  const label = (mark) => (mark === 0 ? "0" : total < 1 ? `${Math.round(1000 * mark)} ms` : `${Number(mark.toFixed(2))} s`);
  const axis = make("div", { class: "axis" }, ...marks.map((mark) => placed(make("span", {}, label(mark)), { left: mark / total })));
  const table = make("table", { class: "waterfall" },
    make("thead", {}, make("tr", {}, make("th", { scope: "col" }, "Step"), make("th", { scope: "col" }, axis), make("th", { scope: "col" }, "Duration"))),
    ...lanes(steps).map(lane));
  return [make("p", { class: "soft total" }, make("b", {}, duration(total)), bars.some(({ end }) => end === null) ? " so far; still in flight" : " from the request to the last step"),
    placed(table, { "--tick": (marks[1] ?? total) / total })];
}

export const legend = () => make("ul", { class: "legend" },
  ...KINDS.map((kind) => make("li", {}, make("i", { class: `bar ${kind}` }), term(kind))),
  make("li", {}, make("i", { class: "bar failed" }), "failed"),
  make("li", {}, make("span", { class: "undo", "aria-hidden": "true" }, "↩"), term("compensation")));
