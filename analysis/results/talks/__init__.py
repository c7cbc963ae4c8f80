"""The results of one negotiation, of one package of terms, and of sweeps of talks."""
