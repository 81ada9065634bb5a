"""Formats amounts as emails and reports must show them, independently of the services' code, which is under test.

Source: ISO 4217, list one of 2026-01-01, column "Minor unit". Currencies that are not in `DECIMALS` have two decimals.
"""

DECIMALS = {
    **dict.fromkeys(("BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND"), 0),
    **dict.fromkeys(("VUV", "XAF", "XOF", "XPF"), 0),
    **dict.fromkeys(("BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"), 3),
    **dict.fromkeys(("CLF", "UYW"), 4),
}
DEFAULT_DECIMALS = 2


def format_amount(units: int, currency: str | None) -> str:
    """Format an amount in minor units: 5000 gives "5000 JPY" or "50.00 EUR"."""
    return with_decimals(units, currency, DECIMALS.get(currency or "", DEFAULT_DECIMALS))


def with_decimals(units: int, currency: str | None, decimals: int) -> str:
    """Format an amount in minor units with this number of decimals."""
    sign, digits = "-" * (units < 0), f"{abs(units):0{decimals + 1}d}"
    point = len(digits) - decimals
    return f"{sign}{digits[:point]}{'.' * (decimals > 0)}{digits[point:]} {currency or '(no currency)'}"
