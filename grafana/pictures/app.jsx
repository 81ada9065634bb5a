// Lays out a dashboard as Grafana does. `recorded` has its JSON, and Prometheus' response to each query.
import React from "react";
import { createRoot } from "react-dom/client";
import "@fontsource/inter/latin-400.css";
import "@fontsource/inter/latin-500.css";
import { createTheme, dateTime, ThemeContext } from "@grafana/data";
import { GlobalStyles, PanelChrome } from "@grafana/ui";
import { regions } from "./faults";
import { Heatmap } from "./heatmap";
import { Lines } from "./lines";
import { Numbers } from "./numbers";
import { States } from "./states";
import { Rows } from "./table";

const KINDS = { heatmap: Heatmap, stat: Numbers, "state-timeline": States, table: Rows, timeseries: Lines };
const COLUMN = 62; // pixels, on a screen 1,520 wide
const ROW = 38;
const GAP = 8;
const HEAD = 64;

const { board, faults, from, to } = window.recorded;
const theme = createTheme({ colors: { mode: "dark" } });
const shared = {
    theme,
    faults: regions(faults),
    timeRange: { from: dateTime(from), to: dateTime(to), raw: { from: "now-15m", to: "now" } },
};

const Empty = ({ panel, height }) => (
    <div style={{ height, display: "grid", placeItems: "center", textAlign: "center", color: theme.colors.text.secondary }}>
        {panel.fieldConfig.defaults.noValue ?? "No data"}
    </div>
);

function Panel({ panel }) {
    const Kind = panel.targets.some(({ result }) => result.length) ? KINDS[panel.type] : Empty;
    const { x, y, w, h } = panel.gridPos;
    return (
        <div style={{ position: "absolute", left: x * COLUMN, top: HEAD + y * ROW }}>
            <PanelChrome title={panel.title} width={w * COLUMN - GAP} height={h * ROW - GAP}>
                {(width, height) => <Kind panel={panel} width={width} height={height} {...shared} />}
            </PanelChrome>
        </div>
    );
}

function Row({ row }) {
    const top = HEAD + row.gridPos.y * ROW + GAP / 2;
    return (
        <>
            <h5 style={{ position: "absolute", top, left: GAP }}>
                {row.panels.length ? "▾" : "▸"} {row.title}
            </h5>
            {row.panels.map((panel) => (
                <Panel key={panel.id} panel={panel} />
            ))}
        </>
    );
}

function Board() {
    return (
        <ThemeContext.Provider value={theme}>
            <GlobalStyles />
            <main style={{ position: "relative", margin: GAP }}>
                <h3>{board.title}</h3>
                <span style={{ color: theme.colors.text.secondary }}>{board.description}</span>
                {board.panels.map((entry) =>
                    entry.type === "row" ? <Row key={entry.id} row={entry} /> : <Panel key={entry.id} panel={entry} />,
                )}
            </main>
        </ThemeContext.Provider>
    );
}

// A canvas does not wait for its font.
Promise.all(["400 12px Inter", "500 12px Inter"].map((font) => document.fonts.load(font))).then(() =>
    createRoot(document.getElementById("app")).render(<Board />),
);
