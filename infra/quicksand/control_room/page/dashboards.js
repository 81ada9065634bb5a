// Refreshes the panels of the open rows, one request at a time, and only while the page is visible.
import { $, ask, make, show } from "./dom.js";

const REFRESH_MS = 5000; // Prometheus' scrape interval
const MIN_WIDTH = 240;
const main = document.querySelector("main");

async function refresh(row) {
  const query = new URLSearchParams(location.search);
  query.set("row", row.dataset.row);
  query.set("width", Math.max(MIN_WIDTH, Math.floor(row.getBoundingClientRect().width)));
  const { panels, faults } = await ask("GET", `/room/panels/${main.dataset.board}?${query}`);
  const focused = [...row.querySelectorAll("a")].indexOf(document.activeElement);
  row.innerHTML = panels.join(""); // the server has escaped every label
  row.querySelectorAll("a")[focused]?.focus({ preventScroll: true });
  show($("faults"), faults, () => faults.length ? faults.map((fault) => make("b", {}, fault)) : "No fault was injected in this time range.");
}

async function refreshAll() {
  let failure = "";
  try {
    for (const row of main.querySelectorAll("main > .panels, [open] > .panels")) await refresh(row);
  } catch (error) {
    failure = `The panels are out of date, and this page keeps trying. Cause: ${error.message}`;
  }
  show($("failure"), failure, () => failure);
}

let wake = () => {};
for (const event of ["resize", "toggle", "visibilitychange"]) addEventListener(event, () => wake(), { capture: true });

for (;;) {
  const woken = new Promise((resolve) => { wake = resolve; });
  if (!document.hidden) await refreshAll();
  await Promise.race([woken, new Promise((resolve) => setTimeout(resolve, REFRESH_MS))]);
}
