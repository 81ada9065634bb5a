// State timeline: a row for each series, a bar for each state, as long as it lasted.
import React from "react";
import { UPlotChart, VizLayout, VizLegend } from "@grafana/ui";
import { shade } from "./faults";
import { series } from "./frames";
import { cell, rowPlot } from "./rows";

export function States({ panel, theme, faults, timeRange, width, height }) {
    const frames = series(panel, theme).slice(0, panel.options.perPage);
    const { rowHeight } = panel.options;
    const paint = (plot) => {
        const { ctx } = plot;
        ctx.save();
        ctx.font = `${12 * devicePixelRatio}px ${theme.typography.fontFamily}`;
        ctx.textAlign = "left";
        ctx.textBaseline = "middle";
        frames.forEach((frame, row) => {
            for (const { from, to, value } of runs(frame)) {
                const { color, text } = frame.fields[1].display(value);
                const [left, top, wide, high] = cell(plot, row, from, to, rowHeight);
                if (color === "transparent" || wide <= 0) continue;
                ctx.fillStyle = theme.visualization.getColorByName(color);
                ctx.globalAlpha = panel.fieldConfig.defaults.custom.fillOpacity / 100;
                ctx.fillRect(left, top, wide, high);
                ctx.globalAlpha = 1;
                ctx.fillStyle = theme.colors.getContrastText(theme.visualization.getColorByName(color));
                if (ctx.measureText(text).width + 8 < wide) ctx.fillText(text, left + 4, top + high / 2);
            }
        });
        ctx.restore();
    };
    const config = rowPlot(
        frames.map((frame) => frame.name),
        { theme, timeRange, paint, first: "top" },
    );
    shade(config, faults);
    const times = frames[0]?.fields[0].values ?? [];
    return (
        <VizLayout width={width} height={height} legend={panel.options.legend.showLegend && legend(panel, theme)}>
            {(wide, high) => (
                <UPlotChart config={config} data={[times, times.map(() => null)]} width={wide} height={high} />
            )}
        </VizLayout>
    );
}

function legend(panel, theme) {
    const states = panel.fieldConfig.defaults.mappings.flatMap((mapping) => Object.values(mapping.options));
    const items = states.map(({ text, color }) => ({
        label: text,
        color: theme.visualization.getColorByName(color),
        yAxis: 1,
    }));
    return (
        <VizLayout.Legend placement="bottom">
            <VizLegend displayMode="list" placement="bottom" items={items} readonly />
        </VizLayout.Legend>
    );
}

/** Returns a series' runs of equal values. Gaps have no run. */
function runs({ fields: [{ values: times }, { values }] }) {
    const found = [];
    const step = times[1] - times[0];
    values.forEach((value, number) => {
        const last = found.at(-1);
        if (value === null) return;
        if (last?.value === value && last.to === times[number]) last.to += step;
        else found.push({ from: times[number], to: times[number] + step, value });
    });
    return found;
}
