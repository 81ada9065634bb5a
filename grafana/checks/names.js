// Checks that Grafana knows every unit, reducer, matcher and colour.
require("./browser");
const { createTheme, fieldMatchers, fieldReducers, getValueFormats } = require("@grafana/data");

const UNITS = new Set(getValueFormats().flatMap((category) => category.submenu.map((format) => format.value)));
const COLOUR = /^(#|rgba?\(|transparent$)/; // Grafana gives a name that it does not know back as it is
const { getColorByName } = createTheme().visualization;

exports.unknownNames = (panel) => {
    const { unit, thresholds, mappings = [] } = panel.fieldConfig.defaults;
    const { legend, reduceOptions, yAxis } = panel.options;
    const units = [unit, yAxis?.unit].filter(Boolean);
    const reducers = [...(legend?.calcs ?? []), ...(reduceOptions?.calcs ?? [])];
    const { overrides } = panel.fieldConfig;
    const states = mappings.flatMap(({ options }) => (options.result ? [options.result] : Object.values(options)));
    const fixed = overrides.flatMap(({ properties }) => properties.flatMap(({ value }) => value.fixedColor ?? []));
    const colours = [...[...thresholds.steps, ...states].map((one) => one.color), ...fixed];
    return [
        ...units
            .filter((name) => !UNITS.has(name) && !name.startsWith("suffix:"))
            .map((name) => `unknown unit: ${name}`),
        ...reducers.filter((name) => !fieldReducers.getIfExists(name)).map((name) => `unknown reducer: ${name}`),
        ...overrides
            .filter(({ matcher }) => !fieldMatchers.getIfExists(matcher.id))
            .map(({ matcher }) => `unknown matcher: ${matcher.id}`),
        ...colours.filter((name) => !COLOUR.test(getColorByName(name))).map((name) => `unknown colour: ${name}`),
    ];
};
