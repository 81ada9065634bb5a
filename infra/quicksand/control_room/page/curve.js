// A drill's chart: pending sagas on the left axis, the symptom on the right one, the fault as a band, and the first alert.
import { draw, make, ticks } from "./dom.js";
import { system } from "./system.js";

const [WIDTH, HEIGHT] = [312, 132];
const [LEFT, RIGHT, TOP, BOTTOM] = [30, 278, 18, 112]; // of the plot
const BEFORE_SECONDS = 6;
const LEAST_SECONDS = 30;
const LEAST_PENDING = 20;

const brief = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 }).format;
const text = (kind, x, y, words) => draw("text", { class: kind, x, y }, words);

// Returns an SVG path, with a gap wherever a value is missing.
function path(points, x, y) {
  return points.map(([at, value], place) => (value === null ? "" : `${(points[place - 1]?.[1] ?? null) === null ? "M" : "L"}${x(at).toFixed(1)} ${y(value).toFixed(1)}`)).join("");
}

// Returns an axis with three marks: 0, a round step, and twice that step.
function scale(most) {
  const step = ticks(most, 2)[1];
  return { marks: [0, step, 2 * step], y: (value) => BOTTOM - ((BOTTOM - TOP) * value) / (2 * step) };
}

// `points` are UNIX times, each with the number of pending sagas and the symptom's value; the others are UNIX times, too.
export function curve(points, { broken, repaired, alert, over, symptom }) {
  const began = broken ?? points.at(-1)?.[0];
  const shown = points.filter(([at]) => at > began - BEFORE_SECONDS);
  if (shown.length === 0 || (over && !broken)) return [];
  const [pending, values] = [1, 2].map((column) => shown.map((point) => [point[0], point[column]]));
  const most = (series) => series.reduce((found, [, value]) => Math.max(found, value ?? 0), 0);
  const [last, current] = pending.at(-1);
  const seconds = Math.max(1.04 * (last - began), LEAST_SECONDS);
  const x = (at) => LEFT + ((RIGHT - LEFT) * (at - began + BEFORE_SECONDS)) / (seconds + BEFORE_SECONDS);
  const left = scale(Math.max(most(pending), LEAST_PENDING));
  const right = most(values) > 0 && scale(most(values));
  const alerted = alert <= last;
  const summary = over ? `peak ${most(pending).toLocaleString("en")}` : `${current.toLocaleString("en")} now`;

  const chart = draw("svg", { class: "curve", viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": `Backlog of ${system.subjects} during the drill: ${summary}` },
    broken && draw("rect", { class: "band", x: x(broken), y: TOP, width: Math.max(2, x(Math.min(repaired ?? last, last)) - x(broken)), height: BOTTOM - TOP }),
    broken && !(alerted && x(alert) - x(broken) < 34) && text("fault", x(broken), TOP - 6, "fault"),
    ...left.marks.flatMap((mark) => [draw("path", { class: mark ? "grid" : "base", d: `M${LEFT} ${left.y(mark)}H${RIGHT}` }), text("end pending", LEFT - 5, left.y(mark) + 4, brief(mark))]),
    ...(right ? right.marks.map((mark) => text("", RIGHT + 5, right.y(mark) + 4, brief(mark))) : []),
    ...ticks(seconds, 5).filter((mark) => mark <= seconds).flatMap((mark) =>
      [draw("path", { class: "base", d: `M${x(began + mark)} ${BOTTOM}v4` }), text("mid", x(began + mark), BOTTOM + 16, `${mark} s`)]),
    ...(alerted ? [draw("path", { class: "moment", d: `M${x(alert)} ${TOP - 14}V${BOTTOM}` }), text("fired", x(alert) + 4, TOP - 6, "alert")] : []),
    right && draw("path", { class: "symptom", d: path(values, x, right.y) }),
    draw("path", { class: "backlog", d: path(pending, x, left.y) }),
    !over && draw("circle", { class: "grain", cx: x(last), cy: left.y(current), r: 3.5 }));
  return [chart, make("p", { class: "key" }, make("span", {}, `Backlog of ${system.subjects}: `, make("b", {}, summary)),
    right && make("span", { class: "symptom" }, `${symptom} (right axis)`))];
}
