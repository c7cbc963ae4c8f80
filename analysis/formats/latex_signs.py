"""The Greek letters and mathematical signs that pdfLaTeX does not read, as commands that need no package."""

COMMANDS = {
    "α": "alpha", "β": "beta", "γ": "gamma", "δ": "delta", "ε": "varepsilon", "ζ": "zeta", "η": "eta",
    "θ": "theta", "ι": "iota", "κ": "kappa", "λ": "lambda", "μ": "mu", "ν": "nu", "ξ": "xi", "π": "pi",
    "ρ": "rho", "ς": "varsigma", "σ": "sigma", "τ": "tau", "υ": "upsilon", "φ": "varphi", "χ": "chi",
    "ψ": "psi", "ω": "omega", "ϵ": "epsilon", "ϕ": "phi", "Γ": "Gamma", "Δ": "Delta", "Θ": "Theta",
    "Λ": "Lambda", "Ξ": "Xi", "Π": "Pi", "Σ": "Sigma", "Υ": "Upsilon", "Φ": "Phi", "Ψ": "Psi", "Ω": "Omega",
    "≥": "geq", "≤": "leq", "⩾": "geq", "⩽": "leq", "≠": "neq", "≈": "approx", "∼": "sim", "≃": "simeq",
    "≡": "equiv", "∝": "propto", "≪": "ll", "≫": "gg", "∞": "infty", "∓": "mp", "⋅": "cdot", "∗": "ast",
    "√": "surd", "∑": "sum", "∏": "prod", "∫": "int", "∂": "partial", "∆": "Delta", "∇": "nabla", "∈": "in",
    "∉": "notin", "⊂": "subset", "⊆": "subseteq", "∩": "cap", "∪": "cup", "∅": "emptyset", "∧": "wedge",
    "∨": "vee", "∀": "forall", "∃": "exists", "↔": "leftrightarrow", "⇒": "Rightarrow", "⇐": "Leftarrow",
    "⇔": "Leftrightarrow",
}  # fmt: skip
LIKE_LATIN = dict(zip("ΑΒΕΖΗΙΚΜΝΟΡΤΧο", "ABEZHIKMNOPTXo", strict=True))
SIGNS = {
    **{sign: rf"\ensuremath{{\{name}}}" for sign, name in COMMANDS.items()},
    **{sign: rf"\textsubscript{{{digit}}}" for digit, sign in enumerate("₀₁₂₃₄₅₆₇₈₉")},
    **{sign: rf"\textsuperscript{{{digit}}}" for digit, sign in enumerate("⁰¹²³⁴⁵⁶⁷⁸⁹")},
    **LIKE_LATIN,
    "−": r"\ensuremath{-}",
    "⁻": r"\ensuremath{^-}",
    "′": r"\ensuremath{^\prime}",
    "⅓": "1/3",
    "⅔": "2/3",
}
