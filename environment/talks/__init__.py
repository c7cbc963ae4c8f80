"""The environment of the talks: packages of terms, negotiation protocols, and the war that continues meanwhile."""
