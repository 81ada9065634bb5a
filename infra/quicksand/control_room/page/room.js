// The page's entry point. It receives the stack's state twice a second, and passes it to each section.
import { showBooks } from "./books.js";
import { showBreaking } from "./breaking.js";
import { $, ask, make, show } from "./dom.js";
import { learnLinks, runbook, showLinks } from "./links.js";
import { showMap } from "./map.js";
import { showPart } from "./part.js";
import { showSubjects } from "./subjects.js";
import { learnSystem, projectFailure, system, words } from "./system.js";
import { showTraffic } from "./traffic.js";

const QUIET_MS = 6000;
const AGAIN_MS = 1000;

let heardAt = Date.now();
let stream = null;
let offers = null;
let learnt = false;
let checkedAt = 0;
let keeper = false; // one tab keeps its stream while it is hidden, because a drill ends without a viewer

function showSentence({ bad, rest, soft, degraded }) {
  const [number] = rest.match(/^[\d,]*/); // set in tabular digits, so that the following text does not move
  show($("now"), [bad, rest, soft], () => [
    bad && make("em", { class: degraded ? "degraded" : "bad" }, `${bad} `),
    rest && make("b", {}, make("i", {}, number), `${rest.slice(number.length)} `),
    soft && make("span", {}, soft),
  ]);
  document.title = bad ? `${bad} ${words.title}` : `${words.title}: control room`;
  show($("heard"), bad || rest, (text) => text); // read aloud when it changes, without the numbers
}

function showAlerts({ seen: { alerts, starting } }) {
  const names = [...new Set(alerts.map(({ name }) => name.split(" ")[0]))].sort();
  show($("alerts"), starting ? [] : names, (firing) => firing.length > 0 && [make("span", {}, "Alerts:"), ...firing.map(runbook)]);
}

function showFailures(state) {
  const failures = [projectFailure, ...state.failures].filter(Boolean);
  show($("failures"), failures, () => failures.length > 0 && [...failures.map((failure) => make("p", { class: "bad" }, failure)),
    make("p", { class: "soft" }, `The control room's log has the details: quicksand logs ${system.component}, or docker compose logs ${system.component}`)]);
}

function hear({ data }) {
  const state = JSON.parse(data);
  heardAt = Date.now();
  document.body.classList.remove("away");
  if (state.books.at !== checkedAt) [checkedAt, learnt] = [state.books.at, false]; // a check may find further invariants
  learnSystem(state.system);
  show($("title"), [words.title, words.tagline], ([title, tagline]) => [`${title} `, make("small", {}, tagline)]);
  showSentence(state.sentence);
  showAlerts(state);
  showFailures(state);
  showLinks(state);
  showMap(state);
  showPart(state, offers);
  showTraffic(state);
  showSubjects(state);
  showBreaking(state, offers);
  showBooks(state, offers);
}

// Reopens the event stream where the browser does not. The control room may have restarted by then.
// A browser has six connections to a host, so the streams of hidden tabs would block all other requests.
function listen() {
  if (document.hidden && !keeper) {
    stream?.close();
    heardAt = Date.now();
    document.title = `${words.title}: control room`;
    return;
  }
  if (stream?.readyState !== EventSource.OPEN) learnt = false;
  if (!stream || stream.readyState === EventSource.CLOSED) {
    stream = new EventSource("/room/stream");
    stream.onmessage = hear;
  }
  if (Date.now() - heardAt > QUIET_MS) {
    document.body.classList.add("away");
    showSentence({ bad: "The stack does not respond.", rest: "", soft: "This page reconnects by itself." });
  }
}

async function keepLearning() {
  if (!learnt && stream?.readyState === EventSource.OPEN) {
    await learnLinks();
    const found = await ask("GET", "/room/offers").catch(() => null);
    learnt = found?.final;
    if (found?.drills.length > 0 || !offers) offers = found;
  }
  setTimeout(keepLearning, offers ? AGAIN_MS : AGAIN_MS / 10);
}

navigator.locks.request("stream", () => new Promise(() => { keeper = true; listen(); })); // held until the tab closes
document.addEventListener("visibilitychange", listen);
setInterval(listen, AGAIN_MS);
listen();
keepLearning();
