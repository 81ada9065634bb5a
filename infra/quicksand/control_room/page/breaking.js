// Lists the drills as buttons, each with the question that it answers, and shows the progress of the running one.
import { caveats, judged } from "./books.js";
import { curve } from "./curve.js";
import { $, ask, count, make, refuse, show } from "./dom.js";
import { anchor, file, grafana, links, runbook } from "./links.js";
import { capital, project, system } from "./system.js";
import { explained } from "./terms.js";

const FIRST = 5; // drills that are listed before "more", unless the project chooses them
const USUAL_SECONDS = 5; // as in quicksand.drill.recovery

const section = $("breaking");
const [state, words, steps, outcome, more, list] = [make("small"), make("div"), make("ol", { class: "steps" }), make("div"), make("div"), make("div")];
const title = make("h2", {}, ...explained("Drill"), " ", state);
const chart = make("div");
const askForRepair = () => ask("DELETE", "/room/drill").catch((error) => refuse(refusal, `Not now: ${error.message}.`));
const repair = make("button", { type: "button", class: "button primary", id: "repair", click: askForRepair }, "Repair now");
const details = make("details", {}, make("summary", {}, "Timeline and explanation"), steps, more);
const course = make("div", { class: "course", id: "course", tabindex: -1, hidden: true }, make("div", { class: "heading" }, title, repair), words, chart, outcome, details);
const elsewhere = make("p", { class: "elsewhere" });
const refusal = make("p", { class: "refusal", role: "alert" });
section.append(course, elsewhere, refusal, list);

let mine = false; // this page has requested the next drill
let awaited = false; // and has yet to show its result

const seconds = (number) => `${number.toFixed(number < 10 ? 1 : 0)} s`;
const listed = (items) => items.flatMap((item, place) => (place ? [", ", item] : [item]));
export const because = (cannot) => `Unavailable: ${cannot}.`;

// Starts a drill, and returns whether it has begun. An error is shown in the element `why`.
export async function play(name, why = refusal) {
  refuse(why, "");
  try {
    await ask("POST", `/room/drills/${name}`);
    mine = awaited = true;
  } catch (error) {
    refuse(why, `Not now: ${error.message}.`);
  }
  return !why.textContent;
}

export function offer({ name, question, button, seen, cannot }, start) {
  const act = make("button", { type: "button", class: "button harm", "data-drill": name, title: seen, disabled: Boolean(cannot), click: () => start(name) },
    button ?? `Run ${name}`);
  return make("li", {}, act, make("p", {}, question), cannot && make("p", {}, because(cannot)));
}

function offered(offers, failed) {
  const heading = make("h2", {}, "Inject a fault ", make("small", {}, "or click the map"));
  if (!offers?.drills.length) return [heading, make("p", { class: "soft" }, failed ? "The drills could not be listed: see above." : "Listing the drills…")];
  const drills = offers.drills.filter(({ action }) => !action);
  const possible = drills.filter(({ cannot }) => !cannot);
  const chosen = project.drills?.map((names) => names.map((name) => possible.find((each) => each.name === name)).find(Boolean));
  const outage = `${Object.keys(system.lanes)[0]?.split(">")[1]}-gone`; // a subscriber's, which fills a queue on the map
  const rank = ({ name, button }) => (name === outage ? 0 : button ? 1 : 2);
  const first = chosen?.filter(Boolean) ?? [...possible].sort((one, other) => rank(one) - rank(other)).slice(0, FIRST);
  const others = [...possible.filter((each) => !first.includes(each)), ...drills.filter(({ cannot }) => cannot)];
  const all = (some) => make("ul", { class: "drills" }, ...some.map((each) => offer(each, play)));
  return [heading, all(first), others.length > 0 && make("details", { class: "more" }, make("summary", {}, `${others.length} more drills`), all(others))];
}

const fact = ({ facts }, kind) => facts.find(({ what }) => what === kind);

function recovery({ seconds: after }, { measured, lasts, stand_in }) {
  if (after === null) return `${capital(system.subjects)} have not recovered`;
  const from = lasts && !stand_in ? " from the start of the repair" : "";
  const usually = measured ? ` (usually ${seconds(measured)})` : "";
  return `Recovered in ${seconds(after)}${usually}${from}: ${system.subjects} take at most ${USUAL_SECONDS} s again`;
}

// Returns the drill's steps so far, each with its UNIX time and its content.
function happened(run, drill) {
  const said = {
    "fault in": () => [drill.title],
    symptom: ({ seconds: after }) => [after === null ? "No symptom: " : "Symptom: ", grafana(drill.panel[1], drill.panel[2], drill.panel[0])],
    repairing: () => ["The repair begins"],
    "fault out": () => drill.lasts && ["Repaired"],
    recovered: (each) => [recovery(each, drill)],
  };
  const alerts = Object.keys(run.alerts);
  return [
    ...run.facts.map((each) => [each.at, said[each.what]?.(each)]),
    ...[...Map.groupBy(alerts, (name) => run.alerts[name])].map(([at, names]) => [at, ["Alert: ", ...listed(names.map(runbook))], "alert"]),
    [run.alerts_ended, run.alerts_ended && [alerts.length > 1 ? "Alerts resolved" : "Alert resolved"], "ended"],
  ].filter(([, what]) => what).sort(([one], [other]) => one - other);
}

function expected(run, { measured, alerts }, rules) {
  const waiting = fact(run, "waiting");
  const ahead = [
    !fact(run, "fault in") && (waiting ? `It ${waiting.words}` : `The fault, as soon as ${system.subjects} flow`),
    alerts.length > 0 && Object.keys(run.alerts).length === 0 && !fact(run, "fault out") && "An alert, if the fault lasts",
    !run.over && `Recovery${measured ? `. It usually takes ${seconds(measured)}` : ""}`,
    `Verification of ${rules} invariants`,
  ];
  return ahead.filter(Boolean).map((what, place) => make("li", { class: "soft" }, make("b", {}, place ? "then" : "next"), what));
}

function rows(run, drill, rules) {
  const began = fact(run, "fault in")?.at;
  const past = happened(run, drill).map(([at, what, kind]) =>
    make("li", { class: kind }, make("b", {}, `${Math.round(at - began)} s`), make("span", {}, ...what)));
  return [...past, ...(run.busy ? expected(run, drill, rules) : [])];
}

// Says what has become of the sagas that began during the drill.
function outcomes({ outcomes: found }) {
  const counts = Object.entries(found ?? {}).map(([outcome, number]) => `${count(number)} ${outcome}`).join(", ");
  return make("p", { class: "outcomes" }, `${capital(system.subjects)} during the drill: `, make("b", {}, found ? counts || "none" : "unknown"), ".");
}

function verdict({ verdict: found, refusal: why }, rules, latest) {
  if (why || found?.refusal) return [make("p", { class: "bad unjudged" }, why || found.refusal)];
  if (!found) return [];
  const outdated = latest.at > found.at ? "the invariants were verified again" : latest.outdated;
  const [text, kind] = judged(found, rules);
  return [make("p", { class: `verdict ${outdated && kind === "good" ? "soft" : kind}` }, `Invariants: ${text}.`), ...caveats(found, outdated)];
}

const isRepairing = (run) => run.repairing || Boolean(fact(run, "repairing"));

function phase(run, now) {
  const began = fact(run, "fault in")?.at;
  if (!run.busy) return "finished";
  if (run.over) return "verifying…";
  if (fact(run, "fault out")) return "recovering…";
  if (isRepairing(run)) return "repairing…";
  return began ? `running for ${Math.max(0, Math.round(now - began))} s` : "starting";
}

// Summarizes a finished drill in one line.
function briefly(run, drill) {
  const after = (at) => `${Math.round(at - fact(run, "fault in").at)} s`;
  const [alert] = Object.values(run.alerts);
  const said = [alert && `Alert after ${after(alert)}${run.alerts_ended ? `, until ${after(run.alerts_ended)}` : ""}`,
    run.over && recovery(fact(run, "recovered"), drill)];
  return make("p", { class: "soft brief" }, ...said.filter(Boolean).map((words) => `${words}. `));
}

function explanation({ action, file: path, pattern, holds }, over) {
  return !action && [
    over && make("p", { class: "soft why" }, holds),
    links(file(`docs/concepts/patterns.md#${anchor(pattern)}`, pattern), file(path, "Drill definition")),
  ];
}

function showCourse({ curve: points, ...run }, drill, rules, { now, books }) {
  const began = fact(run, "fault in")?.at;
  course.dataset.run = run.name;
  show(state, phase(run, now), (text) => text);
  show(words, [run.name, run.busy], () => [make("p", { class: "question" }, drill.question), run.busy && make("p", { class: "soft" }, `Expected: ${drill.seen}`)]);
  show(steps, [run, rules], () => rows(run, drill, rules));
  show(outcome, [run, rules, books], () => [run.over && outcomes(fact(run, "recovered")), ...verdict(run, rules, books), briefly(run, drill)]);
  show(more, [run.name, run.busy], () => explanation(drill, !run.busy));
  if (run.busy || !course.classList.contains("over")) details.open = run.busy;
  course.classList.toggle("over", !run.busy);
  const repaired = !run.busy || Boolean(fact(run, "fault out"));
  if (repaired && document.activeElement === repair) course.focus({ preventScroll: true });
  repair.hidden = repaired;
  repair.ariaDisabled = isRepairing(run); // `disabled` would drop the focus
  show(repair, isRepairing(run), (asked) => (asked ? "Repairing…" : "Repair now"));
  show(chart, [points.at(-1), run], () => curve(points, {
    broken: began, repaired: drill.lasts ? fact(run, "fault out")?.at : began, alert: Object.values(run.alerts)[0],
    over: run.over || !run.busy, symptom: drill.panel?.[0],
  }));
  if (mine && run.busy) {
    mine = false;
    course.focus({ preventScroll: true });
    scrollTo(0, 0); // the map shows it
  }
  if (awaited && !mine && !run.busy) {
    awaited = false;
    outcome.scrollIntoView({ block: "nearest" });
  }
}

// Describes a fault that does not belong to the running drill, in two sentences, if there is one.
function otherFault({ drill, faults }, interrupted, named) {
  if (interrupted && ["", interrupted.name].includes(drill)) {
    return [`The drill ${interrupted.name} was interrupted.`, `Its process was killed. ${interrupted.repaired ? "The control room has repaired its fault." : "The control room is repairing its fault…"}`];
  }
  if (named(drill)) return [`The drill ${drill} is running outside this page.`, named(drill).question];
  return faults.length > 0 ? ["Active faults from outside this page:", faults.join(", ")] : [];
}

export function showBreaking({ run, seen, now, books, failures, interrupted }, offers) {
  const named = (name) => offers?.drills.find((each) => each.name === name);
  const drill = named(run?.name);
  course.hidden = !drill;
  if (drill) showCourse(run, drill, Object.keys(offers.rules).length, { now, books });
  const notice = run?.busy ? [] : otherFault(seen, interrupted, named);
  show(elsewhere, notice, ([what, details]) => what && [make("b", {}, `${what} `), details]);
  list.hidden = Boolean(drill) && run.busy;
  const failed = failures.some((failure) => failure.startsWith("Listing the drills"));
  show(list, offers?.drills.length ? offers.drills.map(({ name, cannot }) => [name, cannot]) : failed, () => offered(offers, failed));
}
