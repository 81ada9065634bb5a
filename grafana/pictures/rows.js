// The axes of panels with a row for each series: time below, and the rows' names on the left.
import { AxisPlacement, ScaleDirection, ScaleOrientation } from "@grafana/schema";
import { UPlotConfigBuilder } from "@grafana/ui";

/** `paint` gets the plot, and draws the rows' contents. The first row may be at the top or at the bottom. */
export function rowPlot(names, { theme, timeRange, paint, first }) {
    const config = new UPlotConfigBuilder("utc");
    const range = [timeRange.from.valueOf(), timeRange.to.valueOf()];
    config.addScale({
        scaleKey: "x",
        isTime: true,
        orientation: ScaleOrientation.Horizontal,
        direction: ScaleDirection.Right,
        range: () => range,
    });
    config.addScale({
        scaleKey: "rows",
        isTime: false,
        orientation: ScaleOrientation.Vertical,
        direction: first === "top" ? ScaleDirection.Down : ScaleDirection.Up,
        range: () => [-0.5, names.length - 0.5],
    });
    config.addAxis({ scaleKey: "x", isTime: true, placement: AxisPlacement.Bottom, timeZone: "utc", theme });
    config.addAxis({
        scaleKey: "rows",
        placement: AxisPlacement.Left,
        splits: names.map((_, row) => row),
        values: () => names,
        grid: { show: false },
        ticks: { show: false },
        theme,
    });
    config.addSeries({ scaleKey: "rows", pathBuilder: () => null, show: true, theme });
    config.addHook("drawAxes", paint);
    return config;
}

/** A cell's position in canvas pixels: left, top, width, height. */
export function cell(plot, row, from, to, share) {
    const { left, width } = plot.bbox;
    const begin = Math.max(left, plot.valToPos(from, "x", true));
    const end = Math.min(left + width, plot.valToPos(to, "x", true));
    const edges = [row - share / 2, row + share / 2].map((value) => plot.valToPos(value, "rows", true));
    return [begin, Math.min(...edges), end - begin, Math.abs(edges[1] - edges[0])];
}
