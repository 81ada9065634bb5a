// Draws the map: components, events in flight, and backlogs. Shapes and text repeat whatever colour shows.
import { $, count, draw, rate, show } from "./dom.js";
import { travel } from "./dots.js";
import { layouts, withNodes } from "./layout.js";
import { openPart } from "./part.js";
import { called, project, system, words } from "./system.js";
import { explained } from "./terms.js";

const GRAIN = 9; // the distance between two dots of a backlog
const SCALES = [1, 2, 5, 10, 20, 50, 100, 1000];
const MANY = 5;
const SINCE_SECONDS = 1000;
const BEHIND_SECONDS = 2.5;
const DISK = "M1 5V23C1 29 25 29 25 23V5C25-1 1-1 1 5C1 11 25 11 25 5";
const RING = "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0";
const MARKS = { ready: RING, gone: "M-4-4l8 8m0-8l-8 8", silent: "M-2.5-4v8m5-8v8", waiting: RING, starting: RING };
const STATES = { gone: "is down", silent: "times out", waiting: "is not ready", starting: "is starting", unknown: "" };
const BRIEFLY = { gone: "down", silent: "silent", waiting: "not ready" };
const NO_LANE = { waits: [0, 0, 0, 0], passed: [] };

// Weight, text, and the pixels that the layouts allow for it at 13 px.
const SAMPLES = [[400, "3 vhosts, 4 partitions per subscriber", 232], [650, "housekeeping.planned", 148]];

const narrow = matchMedia("(max-width: 860px)");
let map = null;
let starting = false; // during startup, a missing component is not shown as broken

const rectangle = (kind, [x, y, width, height], more = {}) => draw("rect", { class: kind, x, y, width, height, rx: Math.min(10, height / 4), ...more });
const stripes = (id, turn) => draw("pattern", { id, width: 8, height: 8, patternUnits: "userSpaceOnUse", patternTransform: `rotate(${turn})` },
  draw("rect", { class: "paper", width: 8, height: 8 }), draw("path", { class: "hatch", d: "M4 0V8" }));

function hit(name, place) {
  const keydown = (event) => {
    if (!["Enter", " "].includes(event.key)) return;
    event.preventDefault();
    openPart(name);
  };
  return rectangle("hit", place, { role: "button", tabindex: 0, "data-part": name, "aria-haspopup": "dialog", click: () => openPart(name), keydown });
}

// The project's own layout, as long as it has exactly the declared services.
function chosenLayout(size) {
  const names = (some) => Object.keys(some).sort().join();
  const own = project.layouts?.[size];
  return own && names(own.runs) === names(system.services) ? own : layouts[size](system);
}

// The layouts have fixed positions, and the system's font may be wider than they allow.
function fitFont() {
  const pen = document.createElement("canvas").getContext("2d");
  const shares = SAMPLES.map(([weight, text, allowed]) => {
    pen.font = `${weight} 13px ${getComputedStyle(document.body).fontFamily}`;
    return allowed / pen.measureText(text).width;
  });
  $("map").style.setProperty("--fit", Math.min(1, ...shares));
}

function drawn(layout, key) {
  const { size: [width, height], lane: { length, bend: [from, to], gap } } = layout;
  const texts = {}, parts = { broker: rectangle("frame", layout.broker) }, lanes = {}, streams = {};
  const root = draw("svg", { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": `The components, and the ${words.dot[1]} in flight` },
    draw("defs", {}, stripes("hatch", 45), stripes("bars", 0)), parts.broker,
    ...layout.wires.map((d) => draw("path", { class: "wire", d })),
    ...(layout.joints ?? []).map(([cx, cy]) => draw("circle", { class: "joint", cx, cy, r: 2.5 })));

  for (const [name, [d]] of Object.entries(layout.streams)) {
    streams[name] = draw("path", { class: "wire", d });
    root.append(draw("g", {}, streams[name]));
  }
  for (const [name, transform] of Object.entries(layout.lanes)) {
    const tracks = [-1.5, -0.5, 0.5, 1.5].map((place) => {
      const y = place * gap;
      return draw("path", { class: "track", d: `M${layout.starts?.[name] ?? 0} 0H${from}C${(from + to) / 2} 0 ${(from + to) / 2} ${y} ${to} ${y}H${length - 4}` });
    });
    const heads = draw("path", { class: "arrow", d: [-1.5, -0.5, 0.5, 1.5].map((place) => `M${length - 8} ${place * gap - 3.5}l7 3.5l-7 3.5`).join("") });
    const jam = draw("path", { class: "jam" });
    root.append(draw("g", { transform }, ...tracks, heads, jam));
    lanes[name] = { tracks, jam };
  }
  const cover = layout.cover && root.appendChild(rectangle("frame", layout.cover, { rx: 7 }));
  const cuts = root.appendChild(draw("g"));
  for (const [name, [shape, x, y, w, h]] of Object.entries(layout.parts)) {
    parts[name] = shape === "box" ? rectangle("box", [x, y, w, h])
      : shape === "dot" ? draw("circle", { cx: x, cy: y, r: 9 }) : draw("path", { d: DISK, transform: `translate(${x} ${y})` });
    root.append(parts[name]);
  }
  const heaps = Object.fromEntries(Object.keys(layout.heaps).map((name) => [name, root.appendChild(draw("path", { class: "jam" }))]));
  const runs = Object.fromEntries(Object.keys(layout.runs).map((name) => [name, root.appendChild(draw("g"))]));
  const copies = root.appendChild(draw("path", { class: "wire" }));
  root.append(draw("circle", { class: "grain", cx: layout.grain[0], cy: layout.grain[1], r: 3.25 }));
  const boxes = Object.entries(layout.parts).filter(([, [shape]]) => shape === "box").map(([name, [, ...place]]) => [name, place]);
  const hits = Object.fromEntries([...boxes, ["broker", layout.broker], ...Object.entries(layout.hits)]
    .map(([name, place]) => [name, root.appendChild(hit(name, place))]));
  for (const [name, [x, y, anchor]] of Object.entries(layout.texts)) {
    texts[name] = root.appendChild(draw("text", { x, y, class: anchor ?? "" }));
  }
  fitFont();
  $("map").replaceChildren(root);
  map = { key, layout, texts, parts, lanes, streams, heaps, runs, copies, cover, cuts, hits };
  for (const [name, label] of Object.entries(layout.labels)) say(name, ...label);
  say("#idle", ["soft", Object.keys(layout.lanes).length ? "" : "No subscriptions yet"]);
}

function say(name, ...spans) {
  const text = map.texts[name];
  if (text) show(text, spans, () => spans.map(([kind, said], place) => draw("tspan", { class: kind, dx: place && said ? 5 : null }, ...(said ? explained(said, true) : []))));
}

const shownAs = (state) => (starting && state !== "ready" ? "starting" : state);
const alarm = (state, said = STATES[state]) => (shownAs(state) === "starting" ? ["soft", STATES.starting] : ["alarm", said]);

function mark(name, shape, state) {
  map.parts[name].setAttribute("class", `${shape} ${shownAs(state)}`);
  map.hits[name]?.setAttribute("aria-label", `${called(name)} ${STATES[shownAs(state)] ?? "is up"}: inject a fault`);
}

const sum = (numbers) => numbers.reduce((all, each) => all + each, 0);
const since = (seconds) => (seconds < SINCE_SECONDS ? ` for ${seconds} s` : "");

// --- services

function worst(instances) {
  if (instances.some(({ state }) => state === "ready")) return "ready";
  return ["silent", "waiting"].find((wanted) => instances.some(({ state }) => state === wanted)) ?? "gone";
}

function showService(name, instances, { work, todo: [number, todo] }) {
  const state = instances ? worst(instances) : "unknown";
  const bad = !["ready", "unknown"].includes(state);
  const seconds = Math.min(...(instances ?? []).map((one) => one.seconds));
  mark(name, "box", state);
  say(`${name}.state`, bad ? alarm(state, `${BRIEFLY[state]}${since(seconds)}`) : ["soft", work]);
  say(`${name}.todo`, [number > MANY ? "moving" : "soft", todo]);
  const [x, y] = map.layout.runs[name];
  const known = (instances ?? []).map(({ name: one, state: how }) => [one, shownAs(how)]);
  show(map.runs[name], known, () => known.map(([one, how], place) => draw("path", { class: `mark ${how}`, d: MARKS[how], transform: `translate(${x + 13 * place} ${y})` },
    draw("title", {}, `${one} ${STATES[how] ?? "is up"}`))));
  const running = known.filter(([, how]) => how === "ready").length;
  map.texts[`${name}.runs`].setAttribute("x", x + 13 * known.length - 2);
  say(`${name}.runs`, ["", !instances ? "" : running === known.length ? `${running} running` : `${running} of ${known.length} up`]);
}

// Shows an external service, of which the stack knows only whether it consumes.
function showExternal(name, { state }, { work }) {
  map.parts[name].setAttribute("class", `box external ${state}`);
  map.hits[name].setAttribute("aria-label", `${name}, an external service`);
  say(`${name}.state`, state === "gone" ? ["alarm", "not connected"] : ["soft", work]);
  say(`${name}.todo`, ["soft", "external"]);
}

// --- backlogs

// Returns the number of events per dot with which the longest backlog fits between the services.
function scale(lanes) {
  const { length, bend } = map.layout.lane;
  const most = Math.floor((length - bend[1] - 20) / GRAIN);
  const longest = Math.max(0, ...Object.values(lanes).flatMap(({ waits }) => waits));
  return SCALES.find((each) => longest / each <= most) ?? SCALES.at(-1);
}

function showLane(name, { waits, passed }, unit, stuck) {
  const { tracks, jam } = map.lanes[name];
  const { length, bend, gap } = map.layout.lane;
  const waiting = sum(waits);
  const heaped = stuck && map.layout.outboxes; // they are drawn where they are: in the outbox
  jam.setAttribute("d", waits.slice(0, tracks.length).map((number, track) => {
    const dots = Math.ceil(number / unit);
    if (!dots || heaped) return "";
    const [first, step] = stuck ? [bend[1] + 4, GRAIN] : [length - 13, -GRAIN];
    return `M${first} ${(track - 1.5) * gap}h${step * (dots - 1) || 0.01}`;
  }).join(""));
  passed.slice(0, tracks.length).forEach((number, track) => {
    const taken = (Math.ceil(waits[track] / unit) * GRAIN) / length;
    if (!stuck) travel(tracks[track], Math.ceil(number / unit), Math.max(0.2, 1 - taken));
  });
  const said = waiting > MANY && map.layout.terse ? "" : !stuck || !waiting ? "queued" : narrow.matches ? "unsent" : "unpublished";
  say(`${name}.wait`, [waiting > MANY ? "loud" : "soft", `${count(waiting)} ${said}`]);
}

// Draws a service's backlog as a heap of dots. A full heap stops growing; the number is beside it.
function showHeap(name, number, unit) {
  if (!map.heaps[name]) return;
  const [x, y, across, most] = map.layout.heaps[name];
  const rows = [];
  for (let left = Math.ceil(number / unit), row = 0; left > 0 && row < most; left -= across, row += 1) {
    rows.push(`M${x} ${y + row * GRAIN}h${GRAIN * (Math.min(left, across) - 1) || 0.01}`);
  }
  map.heaps[name].setAttribute("d", rows.join(""));
}

// --- other components

function showServer(name, shape, { state, trouble }, work) {
  const said = trouble || STATES[state];
  mark(name, shape, trouble ? "gone" : state);
  say(`${name}.state`, said ? alarm(state, said) : ["soft", work]);
}

function showCuts(cuts) {
  const names = [...new Set(cuts.map(([service, server]) => `${service}|${["leader", "standby"].includes(server) ? "postgres" : server}`))];
  show(map.cuts, names, () => names.filter((name) => name in map.layout.cuts).flatMap((name) => {
    const [d, x, y] = map.layout.cuts[name];
    return [draw("path", { class: "gap", d }), draw("path", { class: "cut", d }), x && draw("text", { class: "alarm mid", x, y }, "blocked")];
  }));
}

function showNodes(nodes) {
  const leader = nodes.findIndex(({ leads }) => leads);
  nodes.forEach(({ name, state, leads, behind, commits, took_over: tookOver }) => {
    const role = state !== "ready" || leader < 0 ? "" : leads ? "primary" : "standby";
    mark(name, "disk", state);
    say(name, ["strong", name], ["", narrow.matches ? "" : role]);
    say(`${name}.state`, state !== "ready" ? alarm(state)
      : leads === null ? ["soft", "no database yet"]
      : leader < 0 ? ["strong", "awaits promotion"]
      : tookOver ? ["strong", "has taken over"]
      : leads ? ["soft", narrow.matches ? "primary" : rate(commits, "commits/s")]
      : behind > BEHIND_SECONDS ? ["alarm", `${behind.toFixed(0)} s behind`] : ["soft", narrow.matches ? "standby" : "no lag"]);
  });
  const [[left, y], [right]] = map.layout.copies;
  const copied = [0, 1].includes(leader) && nodes.slice(0, 2).every(({ state }) => state === "ready"); // the arrow is in the first row
  const [from, to, way] = leader === 0 ? [left, right, -1] : [right, left, 1];
  map.copies.setAttribute("d", copied ? `M${from} ${y}H${to}m${7 * way}-4l${-7 * way} 4l${7 * way} 4` : "");
  say("#copies", ["soft", copied ? "WAL" : ""]);
}

let latest = null;
narrow.addEventListener("change", () => latest && showMap(latest));

export function showMap(state) {
  const { seen, visitors } = state;
  [latest, starting] = [state, seen.starting];
  const size = narrow.matches ? "narrow" : "wide";
  const nodes = seen.nodes.map(({ name }) => name);
  const key = JSON.stringify([size, system, nodes]);
  if (map?.key !== key) drawn(withNodes(chosenLayout(size), nodes), key);
  const { flow: { lanes, started, calls }, figures, broker } = seen;
  const captions = project.captions?.(seen) ?? {};
  const unit = scale(lanes);
  const cuts = seen.fault?.cuts ?? [];
  const at = (service, end) => Object.keys(lanes).filter((name) => name.split(">")[end] === service);
  const stuck = (lane) => broker.state !== "ready" || Boolean(broker.trouble)
    || cuts.some(([service, server]) => server === "broker" && lane.startsWith(`${service}>`));

  for (const [name, { external }] of Object.entries(system.services)) {
    const waiting = (some) => sum(some.flatMap((lane) => lanes[lane].waits));
    const unsent = waiting(at(name, 0).filter(stuck));
    const queued = map.layout.inboxes ? waiting(at(name, 1).filter((lane) => !stuck(lane))) : 0;
    const heap = (calls[name] ?? 0) + unsent + queued;
    const pending = map.layout.inboxes ? heap : calls[name] ?? 0;
    const handled = sum(at(name, 1).map((lane) => lanes[lane].rate));
    const published = Math.max(0, ...at(name, 0).map((lane) => lanes[lane].rate)); // each lane has the same events
    const caption = { work: rate(handled + published, "events/s"), todo: [pending, pending ? `${count(pending)} pending` : ""], ...captions[name] };
    if (external) showExternal(name, seen.external[name], caption);
    else showService(name, seen.services[name], caption);
    showHeap(name, heap, unit);
  }
  for (const name of Object.keys(map.layout.lanes)) showLane(name, lanes[name] ?? NO_LANE, unit, stuck(name));
  showCuts(cuts);
  for (const [stream, [, lane, most]] of Object.entries(map.layout.streams)) {
    const { passed } = lane ? lanes[lane] ?? NO_LANE : started;
    travel(map.streams[stream], Math.min(Math.ceil(sum(passed) / unit), most));
  }

  mark("#visitors", "dot", "ready");
  say("#visitors.rate", visitors.per_second && visitors.refusal ? ["alarm", "rejected"] : ["soft", rate(started.rate, `${system.subjects}/s`)]);
  mark("edge", "box", seen.requests === null ? "gone" : "ready");
  say("edge.rate", seen.requests === null ? ["alarm", STATES.gone] : ["soft", rate(seen.requests, "requests/s")]);
  const partitions = Math.max(...Object.values(lanes).map(({ waits }) => waits.length), NO_LANE.waits.length);
  const vhosts = Object.keys(system.services).length;
  showServer("broker", "frame", broker, vhosts === 0 ? "up"
    : `${vhosts} ${vhosts > 1 ? "vhosts" : "vhost"}, ${partitions} partitions ${narrow.matches ? "each" : "per subscriber"}`);
  map.cover?.setAttribute("class", `${map.parts.broker.getAttribute("class")} cover`);
  for (const [name, found] of Object.entries(seen.simulators)) {
    if (name in map.parts) showServer(name, "dot", found, captions[name]?.work ?? "up");
  }
  showServer("redis", "disk", seen.redis, figures.cache_reads ? `${rate(figures.cache_reads, "reads/s")}${narrow.matches ? "" : `, ${Math.round(100 * (figures.cache_found ?? 0))} % hits`}`
    : figures.redis_commands ? rate(figures.redis_commands, narrow.matches ? "calls/s" : "commands/s") : "up");
  showNodes(seen.nodes);
  for (const lane of [started, ...Object.values(lanes)]) lane.passed = []; // animate each event once, however often this is drawn
  say("#grain", ["soft", unit === 1 ? `= 1 ${words.dot[0]}` : `= ${count(unit)} ${words.dot[1]}`]);
}
