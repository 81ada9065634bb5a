// Heatmap: a row for each bucket, or each series, coloured by value.
import React from "react";
import { interpolateBlues } from "d3-scale-chromatic";
import { formattedValueToString, getValueFormat } from "@grafana/data";
import { UPlotChart, VizLayout } from "@grafana/ui";
import { shade } from "./faults";
import { series } from "./frames";
import { cell, rowPlot } from "./rows";

export function Heatmap({ panel, theme, faults, timeRange, width, height }) {
    const lines = panel.targets[0].format === "heatmap" ? buckets(panel, theme) : series(panel, theme).map(plain);
    const { color, filterValues, cellGap } = panel.options;
    const most = Math.max(...lines.flatMap((line) => line.values));
    // On a dark background Grafana reverses the colours: high values are bright.
    const palette = Array.from({ length: color.steps }, (_, step) => interpolateBlues(1 - step / (color.steps - 1)));
    const paint = (plot) => {
        lines.forEach(({ times, values }, row) =>
            values.forEach((value, number) => {
                if (!(value > filterValues.le)) return;
                const [left, top, wide, high] = cell(plot, row, times[number], times[number] + times[1] - times[0], 1);
                plot.ctx.fillStyle = palette[Math.round((value / most) * (color.steps - 1))];
                plot.ctx.fillRect(left, top, wide - cellGap, high - cellGap);
            }),
        );
    };
    const config = rowPlot(
        lines.map((line) => line.name),
        { theme, timeRange, paint, first: "bottom" },
    );
    shade(config, faults);
    const times = lines[0]?.times ?? [];
    return (
        <VizLayout width={width} height={height} legend={legend(palette, most)}>
            {(wide, high) => (
                <UPlotChart config={config} data={[times, times.map(() => null)]} width={wide} height={high} />
            )}
        </VizLayout>
    );
}

const legend = (palette, most) => (
    <VizLayout.Legend placement="bottom">
        <div style={{ width: 300, fontSize: 12 }}>
            <div style={{ height: 8, background: `linear-gradient(to right, ${palette})` }} />
            <div style={{ display: "flex", justifyContent: "space-between" }}>
                <span>0</span>
                <span>{Number(most.toPrecision(2))}</span>
            </div>
        </div>
    </VizLayout.Legend>
);

const plain = ({ name, fields: [{ values: times }, { values }] }) => ({ name, times, values });

/** Converts a histogram's cumulative buckets to the count of each bucket. */
function buckets(panel, theme) {
    const format = getValueFormat(panel.options.yAxis.unit);
    const limit = ({ fields }) => Number(fields[1].labels.le.replace("+Inf", "Infinity"));
    const ordered = series(panel, theme)
        .sort((one, other) => limit(one) - limit(other))
        .map((frame) => ({ ...plain(frame), limit: limit(frame) }));
    return ordered.map(({ limit, times, values }, number) => ({
        name: Number.isFinite(limit) ? formattedValueToString(format(limit)) : "+Inf",
        times,
        values: values.map((value, at) => value - (ordered[number - 1]?.values[at] ?? 0)),
    }));
}
