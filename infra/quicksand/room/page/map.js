// The map: what runs, what is on its way, and where it piles up. Shape and word say what colour says, too.
import { $, count, draw, show } from "./dom.js";
import { travel } from "./dots.js";
import { NARROW, WIDE } from "./layouts.js";
import { openPart } from "./part.js";

const GRAIN = 9; // from one waiting dot to the next
const SCALES = [1, 2, 5, 10, 20, 50, 100, 1000];
const MANY = 5;
const SINCE_SECONDS = 1000;
const BEHIND_SECONDS = 2.5;
const DISK = "M1 5V23C1 29 25 29 25 23V5C25-1 1-1 1 5C1 11 25 11 25 5";
const RING = "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0";
const MARKS = { ready: RING, gone: "M-4-4l8 8m0-8l-8 8", silent: "M-2.5-4v8m5-8v8", waiting: RING, starting: RING };
const STATES = { gone: "is down", silent: "hangs", waiting: "is not ready", starting: "is starting", unknown: "" };
const BRIEFLY = { gone: "down", silent: "hangs", waiting: "not ready" };
const CALLED = { broker: "RabbitMQ", redis: "Redis", provider: "card provider", mails: "mail server" };
// The lane whose events each shows, and how many dots of one look have room on it.
const STREAMS = [["visitors", "order>payment", 5], ["charges", "payment>order", 1], ["mails", "notification>order", 1]];
const NO_LANE = { waits: [0, 0, 0, 0], passed: [] };
const LABELS = {
  visitors: [["strong", "visitors"]], edge: [["strong", "edge"]], broker: [["name", "RabbitMQ"]],
  "order>payment": [["strong", "order.placed"], ["soft", "vhost orders"]],
  "payment>order": [["strong", "payment.captured"], ["soft", "vhost payments"]],
  "order>notification": [["strong", "order.confirmed"], ["soft", "vhost orders"]],
  "notification>order": [["strong", "notification.sent"], ["soft", "vhost notifications"]],
  "payment>notification": [["soft", "payment.refunded"]],
  order: [["name", "order"]], payment: [["name", "payment"]], notification: [["name", "notification"]],
  provider: [["strong", "card provider"]], mails: [["strong", "mail server"]], redis: [["strong", "Redis"]],
};

const narrow = matchMedia("(max-width: 860px)");
let map = null;
let starting = false; // what is missing then is not broken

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

function drawn(layout) {
  const { size: [width, height], lane: { length, bend: [from, to], gap } } = layout;
  const texts = {}, parts = { broker: rectangle("frame", layout.broker) }, lanes = {}, streams = {};
  const root = draw("svg", { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": "What runs, and the orders on their way through it" },
    draw("defs", {}, stripes("hatch", 45), stripes("bars", 0)), parts.broker,
    ...layout.wires.map((d) => draw("path", { class: "wire", d })));

  for (const [name, d] of Object.entries(layout.streams)) {
    streams[name] = draw("path", { class: "wire", d });
    root.append(draw("g", {}, streams[name]));
  }
  for (const [name, transform] of Object.entries(layout.lanes)) {
    const tracks = [-1.5, -0.5, 0.5, 1.5].map((place) => {
      const y = place * gap;
      return draw("path", { class: "track", d: `M0 0H${from}C${(from + to) / 2} 0 ${(from + to) / 2} ${y} ${to} ${y}H${length - 4}` });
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
  root.append(draw("circle", { class: "order", cx: layout.grain[0], cy: layout.grain[1], r: 3.25 }));
  for (const [name, [x, y, anchor]] of Object.entries(layout.texts)) {
    texts[name] = root.appendChild(draw("text", { x, y, class: anchor ?? "" }));
  }
  const boxes = Object.entries(layout.parts).filter(([, [shape]]) => shape === "box").map(([name, [, ...place]]) => [name, place]);
  const hits = Object.fromEntries([...boxes, ["broker", layout.broker], ...Object.entries(layout.hits)]
    .map(([name, place]) => [name, root.appendChild(hit(name, place))]));
  $("map").replaceChildren(root);
  map = { layout, texts, parts, lanes, streams, heaps, runs, copies, cover, cuts, hits };
  for (const [name, words] of Object.entries({ ...LABELS, ...layout.words })) say(name, ...words);
}

function say(name, ...words) {
  const text = map.texts[name];
  if (text) show(text, words, () => words.map(([kind, said], place) => draw("tspan", { class: kind, dx: place && said ? 5 : null }, said)));
}

const shownAs = (state) => (starting && state !== "ready" ? "starting" : state);
const alarm = (state, words = STATES[state]) => (shownAs(state) === "starting" ? ["soft", STATES.starting] : ["alarm", words]);

function mark(name, shape, state) {
  map.parts[name].setAttribute("class", `${shape} ${shownAs(state)}`);
  map.hits[name]?.setAttribute("aria-label", `${CALLED[name] ?? name} ${STATES[shownAs(state)] ?? "runs"}: break it`);
}

const rate = (number, words) => `${number.toFixed(number < 10 && number >= 0.05 ? 1 : 0)} ${words}`;
const since = (seconds) => (seconds < SINCE_SECONDS ? ` for ${seconds} s` : "");

// --- services

function worst(instances) {
  if (instances.some(({ state }) => state === "ready")) return "ready";
  return ["silent", "waiting"].find((wanted) => instances.some(({ state }) => state === wanted)) ?? "gone";
}

function showService(name, instances, work, todo) {
  const state = instances ? worst(instances) : "unknown";
  const bad = !["ready", "unknown"].includes(state);
  const seconds = Math.min(...(instances ?? []).map((one) => one.seconds));
  mark(name, "box", state);
  say(`${name}.state`, bad ? alarm(state, `${BRIEFLY[state]}${since(seconds)}`) : ["soft", work]);
  say(`${name}.todo`, todo.number > MANY ? ["moving", todo.words] : ["soft", todo.words]);
  const [x, y] = map.layout.runs[name];
  const known = (instances ?? []).map(({ name: one, state: how }) => [one, shownAs(how)]);
  show(map.runs[name], known, () => known.map(([one, how], place) => draw("path", { class: `mark ${how}`, d: MARKS[how], transform: `translate(${x + 13 * place} ${y})` },
    draw("title", {}, `${one} ${STATES[how] ?? "runs"}`))));
  const running = known.filter(([, how]) => how === "ready").length;
  map.texts[`${name}.runs`].setAttribute("x", x + 13 * known.length - 2);
  say(`${name}.runs`, ["", running === known.length || !running ? `${running || "none"} running` : `${running} of ${known.length} run`]);
}

// --- what waits

// For how many orders a dot has to stand, so that the longest jam fits between the services.
function scale(lanes) {
  const { length, bend } = map.layout.lane;
  const most = Math.floor((length - bend[1] - 20) / GRAIN);
  const longest = Math.max(0, ...Object.values(lanes).flatMap(({ waits }) => waits));
  return SCALES.find((each) => longest / each <= most) ?? SCALES.at(-1);
}

function showLane(name, { waits, passed }, unit, stuck) {
  const { tracks, jam } = map.lanes[name];
  const { length, bend, gap } = map.layout.lane;
  const waiting = waits.reduce((sum, each) => sum + each, 0);
  const heaped = stuck && "order" in map.layout.heaps; // they are drawn where they are: in the outbox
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
  const wide = map.layout === WIDE && waiting > MANY;
  const words = !wide ? `${count(waiting)} wait` : stuck ? `${count(waiting)} wait outside`
    : `${count(waiting)} ${name === "order>notification" ? "mails" : name === "notification>order" ? "events" : "orders"} wait`;
  say(`${name}.wait`, [waiting > MANY ? "loud" : "soft", words]);
}

// A heap that is full says no more: the number is beside it.
function showHeap(name, number, unit) {
  if (!map.heaps[name]) return;
  const [x, y, across, most] = map.layout.heaps[name];
  const rows = [];
  for (let left = Math.ceil(number / unit), row = 0; left > 0 && row < most; left -= across, row += 1) {
    rows.push(`M${x} ${y + row * GRAIN}h${GRAIN * (Math.min(left, across) - 1) || 0.01}`);
  }
  map.heaps[name].setAttribute("d", rows.join(""));
}

// --- everybody else

function showServer(name, shape, { state, trouble }, work) {
  const words = trouble || STATES[state];
  mark(name, shape, trouble ? "gone" : state);
  say(`${name}.state`, words ? alarm(state, words) : ["soft", work]);
}

function showCuts(cuts) {
  const names = [...new Set(cuts.map(([service, server]) => `${service}|${["leader", "standby"].includes(server) ? "postgres" : server}`))];
  show(map.cuts, names, () => names.filter((name) => name in map.layout.cuts).flatMap((name) => {
    const [d, x, y] = map.layout.cuts[name];
    return [draw("path", { class: "gap", d }), draw("path", { class: "cut", d }), x && draw("text", { class: "alarm mid", x, y }, "cut")];
  }));
}

function showNodes(nodes) {
  const leader = nodes.findIndex(({ leads }) => leads);
  nodes.forEach(({ name, state, leads, behind, commits, took_over: tookOver }) => {
    const role = state !== "ready" || leader < 0 ? "" : leads ? "leads" : "follows";
    mark(name, "disk", state);
    say(name, ["strong", name], ["", map.layout === WIDE ? role : ""]);
    say(`${name}.state`, state !== "ready" ? alarm(state)
      : leader < 0 ? ["strong", "waits to lead"]
      : tookOver ? ["strong", "has taken over"]
      : leads ? ["soft", map.layout === WIDE ? rate(commits, "commits/s") : "leads"]
      : behind > BEHIND_SECONDS ? ["alarm", `${behind.toFixed(0)} s behind`] : ["soft", "up to date"]);
  });
  const [[left, y], [right]] = map.layout.copies;
  const copied = leader >= 0 && nodes.every(({ state }) => state === "ready");
  const [from, to, way] = leader === 0 ? [left, right, -1] : [right, left, 1];
  map.copies.setAttribute("d", copied ? `M${from} ${y}H${to}m${7 * way}-4l${-7 * way} 4l${7 * way} 4` : "");
  say("copies", ["soft", copied ? "copies" : ""]);
}

let latest = null;
narrow.addEventListener("change", () => latest && showMap(latest));

export function showMap(state) {
  const { seen, visitors } = state;
  [latest, starting] = [state, seen.starting];
  const layout = narrow.matches ? NARROW : WIDE;
  if (map?.layout !== layout) drawn(layout);
  const { services, flow: { lanes, pending, todo: { charge = 0, mail = 0 } }, figures, broker } = seen;
  const orders = lanes["order>payment"]?.rate ?? 0;
  const unit = scale(lanes);
  const cuts = seen.fault?.cuts ?? [];
  const stuck = (lane) => broker.state !== "ready" || Boolean(broker.trouble)
    || cuts.some(([service, server]) => server === "broker" && lane.startsWith(`${service}>`));
  const outbox = (service) => Object.entries(lanes).filter(([name]) => name.startsWith(`${service}>`) && stuck(name))
    .reduce((sum, [, { waits }]) => sum + waits.reduce((all, each) => all + each, 0), 0);

  showService("order", services.order, rate(orders, "orders/s"), { number: pending, words: `${count(pending)} on the way` });
  showService("payment", services.payment, rate(lanes["payment>order"]?.rate ?? 0, "charges/s"), { number: charge, words: `${count(charge)} to charge` });
  showService("notification", services.notification, rate(lanes["notification>order"]?.rate ?? 0, "mails/s"), { number: mail, words: `${count(mail)} to mail` });
  for (const name of Object.keys(map.layout.lanes)) showLane(name, lanes[name] ?? NO_LANE, unit, stuck(name));
  for (const [name, calls] of [["order", 0], ["payment", charge], ["notification", mail]]) showHeap(name, calls + outbox(name), unit);
  showCuts(cuts);
  for (const [stream, lane, most] of STREAMS) {
    const passed = (lanes[lane]?.passed ?? []).reduce((sum, each) => sum + each, 0);
    travel(map.streams[stream], Math.min(Math.ceil(passed / unit), most));
  }

  mark("visitors", "dot", "ready");
  say("visitors.rate", visitors.per_second && visitors.refusal ? ["alarm", "are refused"] : ["soft", rate(orders, "orders/s")]);
  mark("edge", "box", seen.requests === null ? "gone" : "ready");
  say("edge.rate", seen.requests === null ? ["alarm", STATES.gone] : ["soft", rate(seen.requests, "requests/s")]);
  const partitions = Math.max(...Object.values(lanes).map(({ waits }) => waits.length), NO_LANE.waits.length);
  showServer("broker", "frame", broker, `3 vhosts, ${partitions} partitions ${map.layout === WIDE ? "for each subscriber" : "each"}`);
  map.cover?.setAttribute("class", `${map.parts.broker.getAttribute("class")} cover`);
  const ms = (name, words) => (figures[name] ? `${Math.round(1000 * figures[name])} ms ${words}` : "answers");
  showServer("provider", "dot", seen.provider, ms("charge_seconds", "a charge"));
  showServer("mails", "dot", seen.mails, ms("mail_seconds", "a mail"));
  showServer("redis", "disk", seen.redis, figures.cache_reads ? `${rate(figures.cache_reads, "reads/s")}${map.layout === WIDE ? `, ${Math.round(100 * (figures.cache_found ?? 0))} % found` : ""}`
    : figures.redis_commands ? rate(figures.redis_commands, map.layout === WIDE ? "commands/s" : "calls/s") : "answers");
  showNodes(seen.nodes);
  for (const lane of Object.values(lanes)) lane.passed = []; // they are on their way, however often this is drawn
  say("grain", ["soft", unit === 1 ? "is one order" : `is ${count(unit)} orders`]);
}
