// Computes the positions on the map from the project's declarations, for wide and for narrow screens.
//
// The services stand in a column on the right, and every queue is a lane that ends at its subscriber. On a wide screen
// the best connected service, the hub, stands on the left and has straight lanes to the others. Between two services of
// the column, a wire leads from the publisher to its vertical trunk, from which its lanes branch off.
// A large project has a grid of services instead, without lanes: each box shows the backlog of its queues.
//
// A layout has, in the units of `size`:
//   broker     the frame [x, y, width, height]; `cover`: a part of it that hides the lanes behind words
//   parts      by name: ["box", x, y, width, height], ["dot", x, y] or ["disk", x, y]; `hits`: where the last two are clicked
//   lanes      by "publisher>subscriber": a transform of the shape `lane`, which runs from 0 to the right; `starts`: from where
//   wires      paths; `joints`: points where they branch; `streams`: [path, the lane whose events it shows, the most dots]
//   runs       by service: where its instances are marked; `heaps`: [x, y, dots in a row, rows] for what it has to do
//   outboxes   whether events that cannot be published are drawn in the heap, not on the lane
//   inboxes    whether queued events are drawn in their subscriber's heap
//   terse      whether a lane's backlog is a number only
//   cuts       by "service|server": [path, x, y of the word]
//   texts      by name: [x, y, anchor]; `labels`: the words of those that never change
import { called } from "./system.js";

const LETTER = 7.2; // the mean width of a bold letter of 13 px
const BOX = 108; // the least height of a service's box
const MOST_IN_COLUMN = 10; // services: more trunks would leave no room for the lanes' labels

const fitted = (text, width) => (text.length * LETTER <= width ? text : `${text.slice(0, Math.floor(width / LETTER) - 1)}…`);
const ends = (lane) => lane.split(">");

function empty(more) {
  const tables = ["parts", "hits", "lanes", "starts", "streams", "runs", "heaps", "cuts", "texts"].map((name) => [name, {}]);
  const labels = { "#visitors": [["strong", "clients"]], edge: [["strong", "edge"]], broker: [["name", "RabbitMQ"]], redis: [["strong", "Redis"]] };
  return { ...Object.fromEntries(tables), wires: [], joints: [], outboxes: true, labels, ...more };
}

// A lane's event types, without a prefix that they share with the first; or their number, if they do not fit.
function typesLabel(types, width, short) {
  const prefix = `${types[0].split(".")[0]}.`;
  const [first, ...rest] = types.map((type, place) => ((place || short) && type.startsWith(prefix) ? type.slice(prefix.length) : type));
  const all = [first, ...rest].join(", ");
  if (fitted(all, width) === all) return [["strong", all]];
  if (rest.length === 0) return [["strong", fitted(first, width)]];
  const shared = types.every((type) => type.startsWith(prefix));
  return short || !shared ? [["strong", `${types.length} types`]] : [["strong", fitted(`${prefix}*`, width - 55)], ["soft", `${types.length} types`]];
}

// Places a service's box. Its text begins at `top`.
function putService(layout, name, [x, y, width, height], top = y) {
  const [left, room] = [x + 14, width - 22];
  layout.parts[name] = ["box", x, y, width, height];
  layout.labels[name] = name.length * LETTER * 1.3 <= room ? [["name", name]] : [["strong", fitted(name, room)]];
  layout.runs[name] = [left + 4, top + 61];
  layout.heaps[name] = [left + 4, top + 96, Math.floor(room / 9), Math.floor((y + height - top - 96) / 9)];
  Object.assign(layout.texts, {
    [name]: [left, top + 26], [`${name}.state`]: [left, top + 44], [`${name}.runs`]: [0, top + 65], [`${name}.todo`]: [left, top + 84],
  });
}

// Places a simulator's dot, with its text below or `beside` it.
function putSimulator(layout, name, [x, y], beside) {
  layout.parts[name] = ["dot", x, y];
  layout.labels[name] = [["strong", fitted(called(name), 100)]];
  layout.hits[name] = beside ? [x - 14, y - 20, 126, 42] : [x - 50, y - 16, 100, 72];
  layout.texts[name] = beside ? [x + 15, y - 3] : [x, y + 30, "mid"];
  layout.texts[`${name}.state`] = beside ? [x + 15, y + 14] : [x, y + 48, "mid"];
}

// A simulator is drawn beside the first service that calls it. Returns them by that service, or by "" if there is none.
function simulatorsBy({ services, simulators }) {
  const caller = (name) => Object.keys(services).find((service) => services[service].simulators.includes(name)) ?? "";
  return (service) => Object.keys(simulators).filter((name) => caller(name) === service);
}

// The rows of the column's lanes and trunks. `put(name, top, bottom)` draws a service beside its rows, and returns its end.
function putColumn(layout, { services, lanes }, hub, { x, top, row, trunk, label, wait, put }) {
  const column = Object.keys(services).filter((name) => name !== hub);
  const among = Object.keys(lanes).filter((lane) => !ends(lane).includes(hub));
  const trunks = new Map(column.filter((name) => among.some((lane) => ends(lane)[0] === name)).map((name) => [name, []]));
  const trunkAt = (name) => trunk.x + trunk.gap * [...trunks.keys()].indexOf(name);
  const gutter = trunk.gap * trunks.size;
  const right = x + layout.lane.length;
  layout.lane.bend = layout.lane.bend.map((each) => each + gutter);
  let y = top;

  function putLane(lane, back) {
    if (!(lane in lanes)) return null;
    const middle = y + row - 18;
    layout.lanes[lane] = back ? `translate(${right} ${middle}) scale(-1 1)` : `translate(${x} ${middle})`;
    layout.texts[lane] = [label.x + gutter, middle - 22];
    layout.texts[`${lane}.wait`] = [wait, middle - 22, "end"];
    layout.labels[lane] = typesLabel(lanes[lane], label.width - gutter, label.short);
    y += row;
    return middle;
  }

  for (const name of column) {
    const begin = y;
    putLane(`${hub}>${name}`);
    for (const [publisher, branches] of trunks) {
      const middle = putLane(`${publisher}>${name}`);
      if (middle === null) continue;
      layout.starts[`${publisher}>${name}`] = trunkAt(publisher) - x;
      branches.push(middle);
    }
    putLane(`${name}>${hub}`, true);
    if (trunks.has(name)) {
      y = Math.max(y + 12, begin + 40);
      layout.wires.push(`M${right} ${y}H${trunkAt(name)}`);
      trunks.get(name).push(y);
    }
    y = put(name, begin + 12, Math.max(y + 10, begin + 12 + BOX));
  }
  const own = putLane(`${hub}>${hub}`, true);
  if (own !== null) { // from the hub, round the lane, and back
    layout.starts[`${hub}>${hub}`] = 40;
    layout.wires.push(`M${x} ${own + 26}H${right - 40}V${own}`);
    y += 16;
  }
  for (const [name, branches] of trunks) {
    layout.wires.push(`M${trunkAt(name)} ${Math.min(...branches)}V${Math.max(...branches)}`);
    layout.joints.push(...branches.map((branch) => [trunkAt(name), branch]));
  }
  return y;
}

function putDisks(layout, y, places, words) {
  for (const [name, [x, width]] of Object.entries(places)) {
    const [left, top] = words(x);
    layout.parts[name] = ["disk", x, y + 22];
    layout.wires.push(`M${x + 13} ${y}v20`);
    layout.hits[name] = [x - 6, y + 16, width, top + 10];
    Object.assign(layout.texts, { [name]: [left, y + top], [`${name}.state`]: [left, y + top + 18] });
  }
}

function wide(system) {
  const { services, lanes } = system;
  const worth = (name) => (services[name].paths.length ? 100 : 0) + Object.keys(lanes).filter((lane) => ends(lane).includes(name)).length;
  const [hub] = Object.keys(services).filter((name) => !services[name].external).sort((one, other) => worth(other) - worth(one));
  const layout = empty({ lane: { length: 490, bend: [44, 88], gap: 9 } });
  const [simulators, taps] = [simulatorsBy(system), []];

  function put(name, top, least) {
    const own = simulators(name);
    const bottom = Math.max(least, top + 76 * own.length + 30);
    putService(layout, name, [740, top, 142, bottom - top]);
    layout.cuts[`${name}|broker`] = [`M726 ${top + 6}V${bottom - 6}`];
    own.forEach((simulator, place) => {
      const y = top + 22 + 76 * place;
      putSimulator(layout, simulator, [939, y]);
      layout.wires.push(`M882 ${y}H930`);
      layout.cuts[`${name}|${simulator}`] = [`M906 ${y - 16}v32`];
    });
    if (!services[name].external) {
      taps.push(bottom - 12);
      layout.cuts[`${name}|postgres`] = [`M906 ${bottom - 24}v24`];
    }
    return bottom;
  }

  const left = [...simulators(hub), ...simulators("")];
  const end = putColumn(layout, system, hub, { x: 250, top: 42, row: 66, trunk: { x: 294, gap: 8 }, label: { x: 300, width: 215 }, wait: 696, put });
  const bottom = Math.max(end, 200 + 76 * left.length);
  const bus = bottom + 32;
  left.forEach((name, place) => {
    const y = 214 + 76 * place;
    putSimulator(layout, name, [50, y]);
    if (!simulators(hub).includes(name)) return;
    layout.wires.push(`M59 ${y}H116`);
    layout.cuts[`${hub}|${name}`] = [`M90 ${y - 16}v32`];
  });
  if (hub) {
    putService(layout, hub, [116, 54, 134, bottom - 54], 66);
    layout.wires.push(`M190 ${bottom}V${bus - 12}a12 12 0 0 0 12 12`);
    Object.assign(layout.cuts, { [`${hub}|broker`]: [`M266 66V${bottom - 8}`, 266, 56], [`${hub}|postgres`]: [`M170 ${bottom + 13}H210`, 228, bottom + 18] });
  }
  layout.wires.push(`M${hub ? 202 : 219} ${bus}${taps.length ? `H984a12 12 0 0 0 12-12V${taps[0]}` : "H729"}`, ...taps.map((y) => `M882 ${y}H996`));
  putDisks(layout, bus, { redis: [206, 210], "postgres-1": [430, 164], "postgres-2": [716, 190] }, (x) => [x + 36, 34]);
  layout.streams.clients = [`M44 88V124a12 12 0 0 0 12 12H${hub ? 114 : 70}`, null, 5];
  Object.assign(layout.parts, { "#visitors": ["dot", 44, 78], edge: ["box", 12, 118, 64, 36] });
  Object.assign(layout.texts, {
    "#visitors": [44, 40, "mid"], "#visitors.rate": [48, 58, "mid"], edge: [44, 141, "mid"], "edge.rate": [48, 174, "mid"],
    broker: [300, 29], "broker.state": [696, 29, "end"], "#idle": [497, 120, "mid"], "#copies": [654, bus + 28, "mid"], "#grain": [25, bus + 34],
  });
  return { ...layout, size: [1000, bus + 72], broker: [282, 2, 430, bottom + 6], copies: [[606, bus + 36], [702, bus + 36]], grain: [15, bus + 29.5] };
}

// Places the clients and the edge in a row, and the broker's text below them.
function putHead(layout) {
  layout.streams.clients = ["M128 20H174", null, 5];
  Object.assign(layout.parts, { "#visitors": ["dot", 119, 20], edge: ["box", 176, 4, 58, 32] });
  Object.assign(layout.texts, {
    "#visitors": [0, 16], "#visitors.rate": [0, 33], edge: [205, 25, "mid"], "edge.rate": [246, 25], broker: [12, 72], "broker.state": [12, 90],
  });
}

function narrow(system) {
  const { services } = system;
  const layout = empty({ lane: { length: 214, bend: [14, 44], gap: 8 }, terse: true });
  const [simulators, taps] = [simulatorsBy(system), []];

  function putBelow(name, top) {
    const own = simulators(name);
    own.forEach((simulator, place) => {
      const y = top + 30 + 44 * place;
      putSimulator(layout, simulator, [228, y], true);
      if (!name) return;
      layout.wires.push(`M228 ${top}V${y}`);
      layout.cuts[`${name}|${simulator}`] = [`M214 ${y - 19}h28`];
    });
    return top + (own.length && 8 + 44 * own.length);
  }

  function put(name, top, bottom) {
    putService(layout, name, [214, top, 124, bottom - top]);
    layout.cuts[`${name}|broker`] = [`M206 ${top + 6}V${bottom - 6}`];
    if (!services[name].external) {
      taps.push(bottom - 16);
      layout.cuts[`${name}|postgres`] = [`M343 ${bottom - 28}v24`];
    }
    return putBelow(name, bottom);
  }

  const end = putColumn(layout, system, null, { x: 0, top: 94, row: 58, trunk: { x: 8, gap: 6 }, label: { x: 12, width: 112, short: true }, wait: 196, put });
  const bottom = Math.max(putBelow("", end), 160);
  const bus = bottom + 24;
  layout.wires.push(`M17 ${bus}${taps.length ? `H340a8 8 0 0 0 8-8V${taps[0]}` : "H265"}`, ...taps.map((y) => `M338 ${y}H348`));
  if (taps.length) layout.wires.push("M222 36V106");
  putDisks(layout, bus, { "postgres-1": [4, 110], "postgres-2": [128, 110], redis: [252, 104] }, (x) => [x, 71]);
  putHead(layout);
  Object.assign(layout.texts, { "#idle": [12, 130], "#grain": [18, bus + 114] });
  return { ...layout, size: [350, bus + 118], broker: [0, 50, 202, bottom - 42], copies: [[38, bus + 36], [120, bus + 36]], grain: [8, bus + 109.5] };
}

// Each column has a wire from the broker on its left, and one to the data stores on its right.
function grid({ services, simulators }, width) {
  const isWide = width > 350;
  const columns = isWide ? 6 : 2;
  const [names, cell, row, top] = [Object.keys(services), width / columns, BOX + 10, 116];
  const layout = empty({ lane: { length: 214, bend: [0, 0], gap: 0 }, inboxes: true });
  const at = (place, first, height) => [cell * (place % columns), first + height * Math.floor(place / columns)];
  const below = top + row * Math.ceil(names.length / columns);
  const bus = below + 48 * Math.ceil(Object.keys(simulators).length / columns) + 8;

  names.forEach((name, place) => {
    const [x, y] = at(place, top, row);
    putService(layout, name, [x + 18, y, cell - 34, BOX]);
    layout.wires.push(`M${x + 8} ${Math.max(102, y + 20 - row)}V${y + 20}h10`);
    layout.cuts[`${name}|broker`] = [`M${x + 13} ${y + 8}v24`];
    if (services[name].external) return;
    layout.wires.push(`M${x + cell - 16} ${y + 88}h12V${bus}`);
    layout.cuts[`${name}|postgres`] = [`M${x + cell - 9} ${y + 76}v24`];
  });
  Object.keys(simulators).forEach((simulator, place) => {
    const [x, y] = at(place, below + 22, 48);
    putSimulator(layout, simulator, [x + 32, y], true);
    for (const name of names) layout.cuts[`${name}|${simulator}`] = [`M${x + 13} ${y - 12}v24`];
  });
  layout.wires.push(`M17 ${bus}H${width - 4}`);
  putDisks(layout, bus, { "postgres-1": [4, 110], "postgres-2": [isWide ? 204 : 128, 110], redis: [isWide ? 404 : 252, 104] }, (x) => [x, 71]);
  putHead(layout);
  layout.texts["#grain"] = [18, bus + 114];
  return { ...layout, size: [width, bus + 118], broker: [1, 50, width - 2, 52], copies: [[38, bus + 36], [isWide ? 196 : 120, bus + 36]], grain: [8, bus + 109.5] };
}

// Every layout has places for two Postgres nodes. Further ones get rows below the map, in the same two columns.
export function withNodes(layout, names) {
  if (!names.length) return layout;
  const slots = ["postgres-1", "postgres-2"];
  const others = (all) => Object.fromEntries(Object.entries(all).filter(([key]) => !slots.includes(key.replace(/\.state$/, ""))));
  const [parts, hits, texts, wires] = [others(layout.parts), others(layout.hits), others(layout.texts), [...layout.wires]];
  const size = [...layout.size];
  names.forEach((name, place) => {
    const [slot, row] = [slots[place % 2], Math.floor(place / 2)];
    const [[shape, x, y], [left, top, width, height]] = [layout.parts[slot], layout.hits[slot]];
    const down = row && layout.size[1] - top + (row - 1) * (height + 8);
    parts[name] = [shape, x, y + down];
    hits[name] = [left, top + down, width, height];
    for (const suffix of ["", ".state"]) texts[name + suffix] = layout.texts[slot + suffix].map((value, axis) => (axis === 1 ? value + down : value));
    if (!row) return;
    size[1] = top + down + height + 8;
    if (texts[name][0] > x + 26) wires.push(`M${x + 13} ${parts[names[place - 2]][2] + 29}V${y + down - 1}`); // unless it would cross a label
  });
  return { ...layout, parts, hits, texts, wires, size };
}

const orGrid = (column, width) => (system) => (Object.keys(system.services).length > MOST_IN_COLUMN ? grid(system, width) : column(system));

export const layouts = { wide: orGrid(wide, 1000), narrow: orGrid(narrow, 350) };
