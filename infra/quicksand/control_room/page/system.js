// The project's declarations (system.py), and the additions in its project.js, whose exports are all optional.
export let projectFailure = "";
export const project = await import("/room/extension/project.js").catch((error) => {
  projectFailure = `Loading the project's control_room/page/project.js failed: ${error}`;
  return {};
});
export const system = {};
export const words = {};

export const capital = (text) => text[0].toUpperCase() + text.slice(1);
export const called = (part) => project.parts?.[part]?.called ?? (part === "broker" ? "RabbitMQ" : part === "redis" ? "Redis" : part);

export function learnSystem(declared) {
  const { name, subject, subjects } = Object.assign(system, declared);
  Object.assign(words, {
    title: name,
    tagline: "control room",
    start: "Traffic",
    one: `Start ${/^[aeiou]/i.test(subject) ? "an" : "a"} ${subject}`,
    since: "seconds after the start",
    none: `No ${subjects} in the last 24 hours.`,
    invariants: "Invariants",
    paused: "This page's traffic pauses meanwhile.",
    dot: ["event", "events"],
    ...project.words,
  });
}

learnSystem({ name: "Quicksand", subject: "saga", subjects: "sagas", component: "room", services: {}, simulators: {}, lanes: {} });
