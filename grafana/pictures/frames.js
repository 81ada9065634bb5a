// Converts Prometheus' responses to Grafana's data frames, and applies a panel's settings to their fields.
import {
    createDataFrame,
    fieldMatchers,
    FieldType,
    getDisplayProcessor,
    getMinMaxAndDelta,
    renderLegendFormat,
    stringToJsRegex,
} from "@grafana/data";

/** One frame for each series: its times and its values. */
export function series(panel, theme) {
    const settings = configured(panel);
    const lines = panel.targets.flatMap(({ legendFormat, result }) =>
        result.map((line) => ({ ...line, legendFormat })),
    );
    return lines.map(({ labels, times, values, legendFormat }, seriesIndex) => {
        const name = panel.transformations.reduce(
            (text, { options }) => text.replace(stringToJsRegex(options.regex), options.renamePattern),
            renderLegendFormat(legendFormat, labels).trim(),
        );
        const value = {
            name: "Value",
            type: FieldType.number,
            values,
            labels,
            config: { ...settings, displayNameFromDS: name },
        };
        const frame = createDataFrame({
            name,
            fields: [{ name: "Time", type: FieldType.time, values: times, config: {} }, value],
        });
        const [, field] = frame.fields;
        field.state = { seriesIndex, displayName: name, range: getMinMaxAndDelta(field) };
        for (const override of panel.fieldConfig.overrides) apply(override, field, frame);
        return shown(frame, theme);
    });
}

/** Sets an override's properties, if Grafana's matcher selects this field. Links cannot be seen in a picture. */
function apply({ matcher, properties }, field, frame) {
    if (matcher.id === "byFrameRefID" || !fieldMatchers.get(matcher.id).get(matcher.options)(field, frame, [frame])) return;
    for (const { id, value } of properties) {
        const [name, within] = id.split(".");
        field.config[name] = within ? { ...field.config[name], [within]: value } : value;
    }
}

/** One row for each series: its labels and its value, in the columns that the panel has. */
export function rows(panel, theme) {
    const result = panel.targets.flatMap((target) => target.result);
    const labels = [...new Set(result.flatMap((line) => Object.keys(line.labels)))].sort();
    const config = configured(panel);
    const columns = labels.map((name) => ({
        name,
        type: FieldType.string,
        config,
        values: result.map((line) => line.labels[name]),
    }));
    const value = { name: "Value", type: FieldType.number, config, values: result.map((line) => line.values[0]) };
    const { excludeByName, indexByName, renameByName } = panel.transformations[0].options;
    const fields = [...columns, value]
        .filter(({ name }) => !excludeByName[name])
        .sort((one, other) => indexByName[one.name] - indexByName[other.name])
        .map((field) => ({ ...field, config: { ...config }, name: renameByName[field.name] ?? field.name }));
    const frame = createDataFrame({ fields });
    for (const field of frame.fields) for (const override of panel.fieldConfig.overrides) apply(override, field, frame);
    return shown(frame, theme);
}

/** The panel's settings, with the defaults that Grafana adds when it opens a dashboard. */
function configured(panel) {
    const { thresholds, ...settings } = panel.fieldConfig.defaults;
    const steps = thresholds.steps.map((step) => ({ ...step, value: step.value ?? -Infinity }));
    const mode = panel.type === "timeseries" ? "palette-classic" : "thresholds";
    const usual = {
        axisPlacement: "auto",
        drawStyle: "line",
        lineInterpolation: "linear",
        pointSize: 5,
        spanNulls: false,
    };
    return {
        color: { mode },
        ...settings,
        thresholds: { ...thresholds, steps },
        custom: { ...usual, ...settings.custom },
    };
}

function shown(frame, theme) {
    for (const field of frame.fields) field.display = getDisplayProcessor({ field, theme, timeZone: "utc" });
    return frame;
}
