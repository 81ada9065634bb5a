"""The results of the checks, and their output as a shell script."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from chassis.runtime.tls import TlsError, TlsSettings
from chassis.values import printable

TIMEOUT_SECONDS = 10.0  # the timeout for one server


@dataclass(frozen=True)
class Finding:
    """The result of one check. `sentence` is the message. `repair` is an idempotent command that fixes a failure."""

    ok: bool
    sentence: str
    repair: str = ""


def unreachable(server: str, settings: TlsSettings, error: BaseException) -> Finding:
    """Return the finding for a server to which no connection could be opened."""
    if isinstance(error, TlsError):
        return Finding(ok=False, sentence=str(error))
    message = str(error) or type(error).__name__
    advice = f"check its address and port, and whether {settings.variables.tls} is as the server wants it"
    return Finding(ok=False, sentence=f"{server} cannot be used ({message}): {advice}")


def tls_label(settings: TlsSettings) -> str:
    return "with TLS" if settings.tls else "without TLS"


def lines(service: str, findings: Sequence[Finding]) -> Iterator[str]:
    """Yield a shell script. Each message is forced onto one comment line, so that a server's text is never run."""
    for finding in findings:
        yield f"# {'ok' if finding.ok else 'MISSING':<8}{service}: {printable(' '.join(finding.sentence.split()))}"
    for repair in dict.fromkeys(finding.repair for finding in findings if finding.repair):
        yield f"\n{repair}\n"
