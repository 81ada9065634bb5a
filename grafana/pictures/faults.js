// Draws injected faults like Grafana's annotations: a pale area between two dashed lines, and a bar below it.

const COLOUR = "rgb(255, 96, 96)";
const BAR = 5; // pixels

/** Adds the faults, as [start, end], to a plot's configuration. */
export function shade(config, faults) {
    config.addHook("draw", (plot) => {
        const { ctx, bbox } = plot;
        const left = bbox.left;
        const right = left + bbox.width;
        ctx.save();
        ctx.fillStyle = ctx.strokeStyle = COLOUR;
        ctx.lineWidth = 2;
        ctx.setLineDash([5, 5]);
        for (const [from, to] of faults) {
            const begin = Math.max(left, plot.valToPos(from, "x", true));
            const end = Math.min(right, Math.max(begin + 2, plot.valToPos(to, "x", true)));
            if (begin > right || end < left) continue;
            ctx.globalAlpha = 0.1;
            ctx.fillRect(begin, bbox.top, end - begin, bbox.height);
            ctx.globalAlpha = 1;
            ctx.fillRect(begin, bbox.top + bbox.height, end - begin, BAR);
            ctx.beginPath();
            for (const x of [begin, end]) {
                ctx.moveTo(x, bbox.top);
                ctx.lineTo(x, bbox.top + bbox.height);
            }
            ctx.stroke();
        }
        ctx.restore();
    });
}

/** Returns the time ranges in which each fault's series has values. Ranges less than a step apart are merged. */
export function regions(faults) {
    return faults.flatMap(({ times, values }) => {
        const step = times[1] - times[0];
        const found = [];
        times.forEach((time, number) => {
            if (!(values[number] > 0)) return;
            const last = found.at(-1);
            if (last && time - last[1] <= step) last[1] = time;
            else found.push([time, time]);
        });
        return found;
    });
}
