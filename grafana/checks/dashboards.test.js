// Validates the dashboards with Grafana's own packages. Planted errors prove that each check can fail.
const assert = require("node:assert");
const fs = require("node:fs");
const path = require("node:path");
const { test } = require("node:test");
const { unknownNames } = require("./names");
const { unreadable } = require("./promql");
const { brokenRules } = require("./rules");
const { misfits } = require("./types");

const DIRECTORY = path.join(__dirname, "..", "dashboards");
const committed = Object.fromEntries(
    fs
        .readdirSync(DIRECTORY)
        .map((file) => [path.parse(file).name, fs.readFileSync(path.join(DIRECTORY, file), "utf8")]),
);

// Each case: a panel type, a change to the first panel of that type, and the expected message.
const MISTAKES = {
    "a unit": ["stat", (panel) => (panel.fieldConfig.defaults.unit = "bananas"), /unknown unit: bananas/],
    "a reducer": ["stat", (panel) => (panel.options.reduceOptions.calcs = ["latest"]), /unknown reducer: latest/],
    "a colour": [
        "stat",
        (panel) => (panel.fieldConfig.defaults.thresholds.steps[0].color = "greenish"),
        /unknown colour: greenish/,
    ],
    "a series' colour": [
        "timeseries",
        (panel) => (panel.fieldConfig.overrides[0].properties[0].value.fixedColor = "reddish"),
        /unknown colour: reddish/,
    ],
    "a matcher": ["timeseries", (panel) => (panel.fieldConfig.overrides[0].matcher.id = "byHue"), /unknown matcher/],
    "an expression": ["stat", (panel) => (panel.targets[0].expr = "sum(up"), /not PromQL/],
    "an option": ["timeseries", (panel) => (panel.options.legend.position = "bottom"), /"position"' does not exist/],
    "an option's value": ["heatmap", (panel) => (panel.options.color.mode = "rainbow"), /"rainbow"' is not assignable/],
    "a field's option": [
        "state-timeline",
        (panel) => (panel.fieldConfig.defaults.custom.lineWidth = "0"),
        /'string' is not assignable/,
    ],
    "a type of panel": ["table", (panel) => (panel.type = "tables"), /"tables"' is not assignable/],
    "a heatmap's colours": ["heatmap", (panel) => (panel.options.color.steps = 0), /without steps/],
    "a stack's lines": [
        "timeseries",
        (panel) => (panel.fieldConfig.defaults.custom = { stacking: { mode: "normal" }, lineWidth: 2 }),
        /stacked/,
    ],
    "a table's columns": ["table", (panel) => (panel.transformations = []), /the time of the query/],
};

const panelsOf = (dashboard) => dashboard.panels.flatMap((entry) => entry.panels ?? [entry]);

function planted([type, change]) {
    const dashboard = Object.values(committed)
        .map(JSON.parse)
        .find((one) => panelsOf(one).some((panel) => panel.type === type));
    change(panelsOf(dashboard).find((panel) => panel.type === type));
    return JSON.stringify(dashboard, null, 1);
}

const texts = { ...committed };
for (const [name, mistake] of Object.entries(MISTAKES)) texts[name] = planted(mistake);
const complaints = Object.fromEntries(Object.keys(texts).map((name) => [name, []]));
for (const [name, line, complaint] of misfits(texts)) complaints[name].push(`line ${line}: ${complaint}`);
for (const [name, text] of Object.entries(texts)) {
    const dashboard = JSON.parse(text);
    const [{ annotations }, panels] = [dashboard, panelsOf(dashboard)];
    const queries = [...annotations.list, ...panels.flatMap((panel) => panel.targets)].map((one) => one.target ?? one);
    complaints[name].push(...queries.flatMap(({ expr }) => unreadable(expr)));
    for (const panel of panels)
        for (const complaint of [...unknownNames(panel), ...brokenRules(panel)])
            complaints[name].push(`${panel.title}: ${complaint}`);
}

for (const name of Object.keys(committed))
    test(`nothing is wrong with ${name}.json`, () =>
        assert.ok(complaints[name].length === 0, complaints[name].join("\n")));

for (const [name, [, , expected]] of Object.entries(MISTAKES))
    test(`a mistake in ${name} is found`, () => assert.match(complaints[name].join("\n"), expected));
