// Animates events in flight as dots that move along a path.
import { draw } from "./dom.js";

const TRAVEL_MS = 1300;
const SPREAD_MS = 500; // the interval between two polls of the stack
const FRAME_MS = 33;
const MOST = 150;
const calm = matchMedia("(prefers-reduced-motion: reduce)");

const measured = new WeakMap();
let moving = [];
let drawnAt = 0;

// Starts `number` dots on the path within the next half second. `end` is how far they go, from 0 to 1.
export function travel(path, number, end = 1) {
  if (calm.matches || document.hidden) return;
  const now = performance.now();
  for (let each = 0; each < number && moving.length < MOST; each += 1) {
    moving.push({ path, end, at: now + (SPREAD_MS * (each + Math.random())) / number, dot: null });
  }
  if (moving.length && !drawnAt) requestAnimationFrame(frame);
}

// Caches a point per unit of the path's length. Querying the path while dots move would force a layout for each dot.
function pointsOf(path) {
  if (!measured.has(path)) measured.set(path, Array.from({ length: path.getTotalLength() + 1 }, (_, at) => path.getPointAtLength(at)));
  return measured.get(path);
}

function frame(now) {
  drawnAt = now - drawnAt < FRAME_MS ? drawnAt : move(now);
  if (moving.length) requestAnimationFrame(frame);
  else drawnAt = 0;
}

function move(now) {
  moving = moving.filter((each) => {
    const share = (now - each.at) / TRAVEL_MS;
    if (share < 0) return true;
    if (share >= 1 || !each.path.isConnected) {
      each.dot?.remove();
      return false;
    }
    each.dot ??= each.path.parentNode.appendChild(draw("circle", { class: "grain", r: 3.25 }));
    const points = pointsOf(each.path);
    const { x, y } = points[Math.floor(share * each.end * points.length)];
    each.dot.setAttribute("cx", x);
    each.dot.setAttribute("cy", y);
    return true;
  });
  return now;
}
