// Checks every expression with the parser of Prometheus' editor, which Grafana uses, too.
const { parser } = require("@prometheus-io/lezer-promql");

/** Finds syntax errors. Grafana replaces a variable with a duration or a quoted string. */
exports.unreadable = (expr) => {
    const query = expr.replaceAll("$__rate_interval", "1m").replace(/\$(namespace|service|instance)/g, ".*");
    const found = [];
    parser.parse(query).iterate({
        enter({ type, from }) {
            if (type.isError) found.push(`not PromQL from "${query.slice(from, from + 30)}" on: ${query}`);
        },
    });
    return found.slice(0, 1);
};
