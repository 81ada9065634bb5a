// Material searches for each word as a prefix, and a prefix bypasses the stemmer: "set" would match "settlement", and
// "rotate" would miss "rotation". This rewrites a query on its way to the search worker. A word with a weight is stemmed
// and matched whole. A query with quotes or a wildcard stays as it is.
{
  const QUERY = 2; // the worker's message type
  const STEM_LETTERS = 5; // the index has stems, so "idempoten" is a prefix of nothing
  const rewritten = (query) => {
    const words = query.match(/[\p{L}\p{N}']+/gu);
    if (!words || /["*]/.test(query)) return query;
    const last = words.at(-1);
    const unfinished = query.endsWith(last) ? new Set([last, last.slice(0, STEM_LETTERS)]) : [];
    return [...words.map((word) => `${word}^100`), ...unfinished].join(" ");
  };
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message) {
    post.call(this, message.type === QUERY ? { ...message, data: rewritten(message.data) } : message);
  };
}
