// The list of the newest subjects, each a row with its events.
import { $, clock, make, show } from "./dom.js";
import { tell } from "./story.js";
import { capital, project, system, words } from "./system.js";

const NOW_SECONDS = 1; // a saga that is younger is not waiting yet
const FIRST = 3; // the columns of time, id and description
const pointer = matchMedia("(hover: hover)");
const table = $("subjects");
const body = table.tBodies[0];

function chain({ events, waits }, age) {
  const passed = events.map(([type, , after], place) =>
    make("span", { title: type }, type.split(".").at(-1), place > 0 && make("small", {}, ` ${after.toFixed(after < 10 ? 2 : 0)}`)));
  return [...passed, waits.length > 0 && make("span", { class: "wait" }, `waits for ${waits.join(", ")}${age < NOW_SECONDS ? "" : `, ${age} s`}`)];
}

// `columns` are class and heading. `fill(cells, subject, age in seconds)` updates a row's cells.
const { what: WHAT, columns: COLUMNS, fill } = project.list ?? {
  columns: [["events", "Events"]],
  fill([cell], subject, age) {
    const seconds = subject.waits.length ? Math.floor(age) : 0;
    cell.className = "chain";
    show(cell, [subject.events, subject.waits, seconds], () => chain(subject, seconds));
  },
};

table.prepend(make("colgroup", {}, ...["time", "id", "what", ...COLUMNS.map(([kind]) => kind)].map((kind) => make("col", { class: kind }))));

function row({ id, at, what }) {
  const open = make("button", { type: "button", "aria-label": `${capital(system.subject)} ${id.slice(-4)}: its waterfall` }, id.slice(-4));
  return make("tr", { "data-id": id, click: () => tell(id) }, make("td", {}, clock(at)), make("td", {}, open),
    make("td", { title: what }, what), ...COLUMNS.map(() => make("td")));
}

// A row keeps its element while it is shown, and no row moves while the pointer is over the list.
export function showSubjects({ seen: { flow: { subjects } }, now }) {
  const lines = new Map([...body.rows].map((line) => [line.dataset.id, line]));
  const changed = subjects.length !== lines.size || subjects.some(({ id }) => !lines.has(id));
  const held = changed && !lines.has(undefined) && (body.matches(":has(:focus-visible)") || (pointer.matches && body.matches(":hover")));
  show($("subjects-title"), [system.subjects, held ? "paused while you point at the list" : `${words.since}; click one for its waterfall`],
    ([name, note]) => [`Latest ${name} `, make("small", {}, note)]);
  show(table.tHead, system.subject, (name) => make("tr", {}, make("th", {}, "Time"), make("th", {}, capital(name)),
    make("th", {}, make("span", { class: "heard" }, WHAT ?? "Description")), ...COLUMNS.map(([, heading]) => make("th", {}, heading))));
  table.classList.toggle("plain", subjects.every(({ what }) => !what) && !WHAT);
  if (subjects.length === 0) {
    if (!lines.has(undefined)) body.replaceChildren(make("tr", {}, make("td", { colspan: FIRST + COLUMNS.length, class: "soft" }, words.none)));
    return;
  }
  if (changed && !held) body.replaceChildren(...subjects.map((subject) => lines.get(subject.id) ?? row(subject)));
  for (const line of body.rows) {
    const subject = subjects.find(({ id }) => id === line.dataset.id);
    if (!subject) continue;
    line.classList.toggle("chosen", subject.chosen);
    fill([...line.cells].slice(FIRST), subject, now - subject.at);
  }
}
