// Every expression can be read by the parser of Prometheus' own editor, which Grafana uses, too.
const { parser } = require("@prometheus-io/lezer-promql");

/** Where the parser stops to understand. In a variable's place Grafana puts a duration, or a text within quotes. */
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
