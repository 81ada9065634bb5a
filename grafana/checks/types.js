// Checks that every value of a dashboard has the type that Grafana declares for it.
const path = require("node:path");
const ts = require("typescript");

const OPTIONS = {
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Node10,
    noEmit: true,
    skipLibCheck: true,
    strict: true,
    target: ts.ScriptTarget.ES2022,
    types: [],
};
// JSON is a TypeScript expression. This prefix goes on its first line, so that the line numbers stay the same.
const DECLARED = 'import type { Dashboard } from "./dashboard"; export const dashboard: Dashboard = ';

/** Takes the dashboards' JSON by name, and returns the type errors as [name, line, message]. */
exports.misfits = (texts) => {
    const files = new Map(
        Object.entries(texts).map(([name, json]) => [path.join(__dirname, `${name}.ts`), DECLARED + json]),
    );
    const host = ts.createCompilerHost(OPTIONS);
    const { fileExists, getSourceFile } = host;
    host.fileExists = (file) => files.has(file) || fileExists(file);
    host.getSourceFile = (file, version) =>
        files.has(file) ? ts.createSourceFile(file, files.get(file), version) : getSourceFile(file, version);
    const program = ts.createProgram([...files.keys()], OPTIONS, host);
    return ts
        .getPreEmitDiagnostics(program)
        .map(({ file, start, messageText }) => [
            path.basename(file.fileName, ".ts"),
            file.getLineAndCharacterOfPosition(start).line + 1,
            ts.flattenDiagnosticMessageText(messageText, " "),
        ]);
};
