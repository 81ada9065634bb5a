// Checks for settings that have the right type but display badly.

exports.brokenRules = (panel) => {
    const { custom } = panel.fieldConfig.defaults;
    const found = [];
    if (panel.type === "heatmap" && !(panel.options.color?.steps >= 2))
        found.push("a heatmap without steps has no colours, and draws nothing");
    if (custom?.stacking?.mode === "normal" && custom.lineWidth !== 0)
        found.push("where series are stacked, one at zero draws its line on top of the others: lineWidth has to be 0");
    if (panel.type === "table" && !hidesTime(panel))
        found.push("the time of the query is the table's first column: hide it");
    return found;
};

const hidesTime = ({ transformations = [] }) => transformations.some(({ options }) => options.excludeByName?.Time);
