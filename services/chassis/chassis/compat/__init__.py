"""What only programs of earlier releases use. Each use warns, and names its successor."""
